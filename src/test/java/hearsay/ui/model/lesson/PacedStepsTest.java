package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.ReleasedLessons;
import hearsay.teach.lesson.play.LessonRun;
import hearsay.teach.lesson.play.PageVisit;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.LessonDriver;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The window plays the steps of a page one at a time, with the results of an unpaced run.
class PacedStepsTest {
  /// The frames' clock runs so slowly here that many message delays would pass between two steps.
  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"stale-read", "new-then-old", "crash-and-recover", "never-forgets"})
  void theAnswersAreThoseOfAHeadlessRun(String id) throws IOException {
    var lesson = ReleasedLessons.of(id);
    var expected = LessonRun.play(lesson, 1).questions();
    try (var window = new LessonDriver(lesson)) {
      while (window.progress().phase() != Phase.FINISHED) {
        window.lab.until(() -> !window.progress().phase().isWaiting());
        if (window.progress().phase() == Phase.TURN) {
          window.lessons.solve();
          window.lab.until(() -> window.progress().phase().isDone());
        }
        window.lab.sleep(Lessons.REVEAL_HOLD_NANOS);
        window.lab.pulse();
        window.lessons.next();
      }
      assertThat(
              window.progress().visits().stream().map(PageVisit::outcome).filter(Objects::nonNull))
          .map(it -> it.key().right())
          .isNotEmpty()
          .isEqualTo(expected.stream().map(it -> it.key().right()).toList());
    }
  }
}
