package hearsay.story;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.file.Recording;
import hearsay.run.StoryRecorder;
import hearsay.verify.rule.ModelStory;
import java.io.IOException;
import java.util.Comparator;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

  /// Returns the key of the text from which an error's or a warning's message was made.
  static String keyOf(String message) {
    var text = message.replaceFirst("^line \\d+: ", "");
    var bundle = ResourceBundle.getBundle("hearsay.story.texts", Locale.ROOT);
    return bundle.keySet().stream()
        .filter(key -> text.matches(withAnyArguments(bundle.getString(key))))
        .max(Comparator.comparing(key -> bundle.getString(key).length()))
        .orElse(text);
  }

  private static String withAnyArguments(String format) {
    return Stream.of(format.split("\\{(?:[^{}]|\\{\\d})*}", -1))
        .map(Pattern::quote)
        .collect(Collectors.joining(".*"));
  }

  public static Recording record(Rule rule, String text) throws IOException, StoryException {
    return StoryRecorder.record(Story.parse(text), ClusterSettings.of(1).withRule(rule));
  }
}
