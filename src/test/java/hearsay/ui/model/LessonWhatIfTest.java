package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Step;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.ReleasedLessons;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Snapshots;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.vote.ClassVote;
import hearsay.ui.model.presentation.Concealed;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class LessonWhatIfTest {
  /// With 20 more updates on the smaller side, that side has the highest version and wins.
  @ParameterizedTest
  @CsvSource({"1, value(every) > 20 and lost > 0", "3, truths = 2"})
  void whatIfGetsTheStudentsExtraUpdates(int option, String expected) throws IOException {
    try (var user = new LessonDriver(ReleasedLessons.of("partition-and-heal"))) {
      user.skipTo(3);
      user.model.operations().operate("n4", 20);
      user.until(() -> user.lab.value("n5") > 20);
      user.lessons.answer().press(option);
      user.lessons.commit();
      user.until(Phase.REVEALED);

      user.lessons.comparison().show(user.view(), ClassVote.NONE);
      user.until(() -> user.lessons.comparison().shownProperty().get() != null);
      user.lab.pulse();

      var whatIf = user.model.comparison().shownProperty().get().snapshotProperty().get();
      assertThat(whatIf.operations().value()).isEqualTo(user.lab.now().operations().value());
      assertThat(Expression.parse(expected).holds(new Snapshots(whatIf, Map.of()))).isTrue();
    }
  }

  @Test
  void noBuiltInWhatIfAddsUpdatesOfItsOwn() {
    var commands =
        LessonLibrary.open().ids().stream()
            .flatMap(id -> LessonDriver.builtIn(id).pages().stream())
            .filter(page -> page.task() instanceof Task.Question)
            .flatMap(page -> ((Task.Question) page.task()).options().stream())
            .flatMap(option -> option.scenario().commands().stream());

    assertThat(commands)
        .isNotEmpty()
        .doesNotHaveAnyElementsOfTypes(Step.Operate.class, Step.Together.class);
  }

  @Test
  @Tag("long")
  void theGossipPanelMakesRoomForTheScenario() throws IOException {
    try (var user = new LessonDriver(ReleasedLessons.of("push-and-pull"))) {
      user.skipTo(1);
      user.until(() -> user.model.presentation().hides(Concealed.CONCLUSIONS));
      user.lessons.answer().press(1);
      user.lessons.commit();
      user.until(Phase.REVEALED);

      user.lessons.comparison().show(user.view(), ClassVote.NONE);
      user.until(() -> user.lessons.comparison().shownProperty().get() != null);
      user.lab.pulse();
      assertThat(user.model.panes().gossipProperty().get()).isFalse();

      user.lessons.comparison().leave();
      user.lab.pulse();
      assertThat(user.model.panes().gossipProperty().get()).isTrue();
    }
  }
}
