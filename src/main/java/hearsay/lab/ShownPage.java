package hearsay.lab;

import hearsay.lab.Lessons.View;
import hearsay.lesson.Lesson;
import hearsay.lesson.Page.Task.Question;
import hearsay.lesson.play.Phase;
import hearsay.lesson.play.Visit;
import java.util.Optional;

/// What a lesson's page, as it is shown, asks of whoever plays.
record ShownPage(View view) {
  /// The question that waits for an answer.
  Optional<Question> question() {
    return view instanceof View.Playing(var playing, var progress)
            && !progress.isPast()
            && progress.phase() == Phase.ASKING
            && playing.pages().get(progress.shown()).task() instanceof Question question
        ? Optional.of(question)
        : Optional.empty();
  }

  /// How the cluster has just answered it.
  Optional<Visit.Outcome> outcome() {
    return view instanceof View.Playing(_, var progress)
            && !progress.isPast()
            && progress.phase() == Phase.REVEALED
        ? Optional.ofNullable(progress.visits().getLast().outcome())
        : Optional.empty();
  }

  /// Whether a fault is to be found that nobody has named yet.
  boolean isHunt() {
    return view instanceof View.Playing(var playing, var progress)
        && playing.kind() == Lesson.Kind.HUNT
        && progress.visits().stream().noneMatch(visit -> visit.answer() != null);
  }
}
