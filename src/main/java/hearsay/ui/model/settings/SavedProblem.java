package hearsay.ui.model.settings;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// A generated practice problem as the student left it. What a settings file omits is empty.
///
/// @param topic a keyword, like `difficulty`
/// @param answers the text of each box, followed by the keyword of each pair's order
/// @param isHelped whether the student has watched it, or has been shown a mistake in it
public record SavedProblem(
    String topic,
    String difficulty,
    String seed,
    List<String> answers,
    boolean isHelped,
    boolean isSolved) {
  /// The settings keep only the latest problems.
  public static final int MAX_KEPT = 50;

  /// No answer is longer, and a pasted text must not fill the settings file.
  private static final int MAX_ANSWER_CHARS = 200;

  public SavedProblem {
    topic = Objects.requireNonNullElse(topic, "");
    difficulty = Objects.requireNonNullElse(difficulty, "");
    seed = Objects.requireNonNullElse(seed, "");
    answers =
        Stream.ofNullable(answers)
            .flatMap(List::stream)
            .map(it -> it == null || it.length() > MAX_ANSWER_CHARS ? "" : it)
            .toList();
  }

  public boolean isSameProblem(SavedProblem other) {
    return topic.equals(other.topic)
        && difficulty.equals(other.difficulty)
        && seed.equals(other.seed);
  }
}
