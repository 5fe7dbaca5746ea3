package hearsay.run;

import hearsay.cluster.MemoryHost;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.story.Story;
import hearsay.story.StoryException;
import java.io.IOException;

/// Plays a story in memory, with a message delay in virtual time.
public final class PlayedStory {
  private PlayedStory() {}

  public static Journal of(String story) {
    return of(Rule.PN, story);
  }

  public static Journal of(Rule rule, String story) {
    var base = StoryRecorder.WATCHABLE.withRule(rule).withHost(new MemoryHost());
    try {
      return StoryRecorder.record(Story.parse(story), base).journal();
    } catch (IOException | StoryException e) {
      throw new AssertionError(story, e);
    }
  }
}
