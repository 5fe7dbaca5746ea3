package hearsay.story;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.file.Session;
import hearsay.run.StoryRecorder;
import hearsay.verify.rule.ModelStory;
import java.io.IOException;

/// Stories for tests.
public final class Stories {
  private Stories() {}

  public static ModelStory model(String text) throws StoryException {
    return ModelStory.of(Story.parse(text)).orElseThrow();
  }

  /// Returns the lowest number that no message has.
  public static int unusedMessage(ModelStory story) {
    int message = 1;
    while (story.sender(message).isPresent()) {
      message++;
    }
    return message;
  }

  public static Session record(Rule rule, String text) throws IOException, StoryException {
    return StoryRecorder.record(Story.parse(text), ClusterSettings.of(1).withRule(rule));
  }
}
