package hearsay.ui.model.work;

import static java.util.Objects.requireNonNull;

import hearsay.teach.course.CourseTopic;
import java.util.List;

/// A generated practice problem as the student left it.
///
/// @param topic a keyword, like `difficulty`
/// @param answers the text of each box, followed by the keyword of each pair's order
/// @param isHelped whether the student has watched it, or has been shown a mistake in it
public record SavedProblem(
    String id,
    String topic,
    String difficulty,
    String seed,
    List<String> answers,
    boolean isHelped,
    boolean isSolved)
    implements Entry {
  public SavedProblem {
    requireNonNull(id);
    requireNonNull(topic);
    requireNonNull(difficulty);
    requireNonNull(seed);
    answers = List.copyOf(answers);
  }

  /// Is equal for every opening of the same problem.
  public String problem() {
    return topic + " " + difficulty + " " + seed;
  }

  public boolean isOf(CourseTopic courseTopic) {
    return courseTopic.problems().filter(it -> it.keyword().equals(topic)).isPresent();
  }

  public boolean isSolvedUnaided() {
    return isSolved && !isHelped;
  }

  @Override
  public boolean hasWork() {
    return isSolved || answers.stream().anyMatch(it -> !it.isBlank());
  }
}
