package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.base.text.Texts;
import hearsay.journal.event.Step;
import hearsay.journal.text.StepText;
import hearsay.teach.lesson.ReleasedLessons;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.play.LessonRun;
import hearsay.teach.lesson.play.PageVisit;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.PlayedStep;
import hearsay.ui.model.LessonDriver;
import hearsay.ui.model.SmallLesson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The window plays the steps of a page one at a time, with the results of an unpaced run.
class PacedStepsTest {
  private static final Texts TEXTS = Texts.of(PlayedStep.class);

  @Test
  void eachStepIsShownAndNamedUntilNextHurriesIt() throws IOException {
    try (var window = new LessonDriver(ReleasedLessons.of("crash-and-recover"))) {
      window.skipTo(1);
      window.lessons.reveal();
      window.lab.pulse();
      assertThat(window.lab.caption().text()).isEqualTo(caption(1, new Step.Crash("n4")));
      assertThat(window.lab.now().down()).hasSize(1);
      assertThat(window.lab.now().isPaused()).isFalse();

      window.lessons.next();
      window.lab.pulse();
      assertThat(window.lab.caption().text()).isEqualTo(caption(2, new Step.Restart("n4")));
      assertThat(window.lab.now().down()).isEmpty();
      assertThat(window.lab.now().groups()).hasSize(2);
      assertThat(window.lessons.stepCaption().hasNextProperty().get()).isTrue();

      window.until(Phase.REVEALED);
      window.until(() -> !window.lab.caption().isShown());
      assertThat(window.lessons.stepCaption().hasNextProperty().get()).isFalse();
    }
  }

  private static String caption(int number, Step step) {
    return TEXTS.get("step.of", number, 3, StepText.of(step));
  }

  @Test
  void theStepsThatSetUpAHuntAreNotNamed() throws IOException {
    var hunt = ReleasedLessons.of("dead-link");
    assertThat(hunt.pages().getFirst().entryCommands()).isNotEmpty();
    try (var window = new LessonDriver(hunt)) {
      var named = new ArrayList<>(List.of(window.lab.caption().text()));
      window.model.captions().currentProperty().subscribe(it -> named.add(it.text()));
      window.until(() -> !window.progress().phase().isWaiting());

      assertThat(named)
          .doesNotContainAnyElementsOf(
              hunt.pages().getFirst().entryCommands().stream()
                  .map(it -> new PlayedStep(it, 1, 1).text())
                  .toList());
    }
  }

  @Test
  void noMessageArrivesBetweenTwoSteps() throws IOException {
    var text =
        SmallLesson.of(
            "rule: versioned, nodes: 4, topology: mesh",
            """
            - say: Two updates in a row are concurrent.
              do: [join, leave n4, topology ring, add 1 at n1, add 1 at n2]
              until: settled
            """);
    try (var window =
        new LessonDriver(LessonFile.read(text, "small.yaml", 1).lesson().orElseThrow())) {
      window.lab.until(() -> window.progress().phase() == Phase.READY);

      assertThat(window.holds(Expression.parse("total = 2 and value(every) = 1"))).isTrue();
    }
  }

  /// The frames' clock runs so slowly here that many message delays would pass between two steps.
  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"stale-read", "new-then-old", "crash-and-recover", "never-forgets"})
  @Sweep.Sample(every = 4)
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
