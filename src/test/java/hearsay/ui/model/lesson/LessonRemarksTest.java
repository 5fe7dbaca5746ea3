package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.LessonDriver;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.presentation.Concealed;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LessonRemarksTest {
  private static final String TIMEOUT = "timeout-and-retry";

  @ParameterizedTest
  @ValueSource(strings = {TIMEOUT, "last-ticket", "never-forgets"})
  @Tag("long")
  void harmIsNamedAtTheEndButNotWhenRewoundToTheFirstPage(String id) throws IOException {
    try (var driver = new LessonDriver(id)) {
      var lesson = driver.view().lesson();
      driver.skipTo(0);
      var early = driver.lessons.cluster();

      driver.skipTo(lesson.pages().size());

      assertThat(harmIn(driver, driver.lessons.cluster())).contains(harm(lesson, 0));
      assertThat(harmIn(driver, early)).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"n4, -1, 0", "n2, 1, 1", "n1, 1, 1"})
  @Tag("long")
  void wrongClickGetsFeedback(String node, int amount, int mistake) throws IOException {
    try (var driver = new LessonDriver(TIMEOUT)) {
      driver.skipTo(1);
      var turn = (Task.Turn) driver.view().lesson().pages().get(1).task();
      var feedback = driver.lessons.mistakeProperty();
      assertThat(feedback.get()).isEmpty();

      driver.model.operations().operate(node, amount);

      driver.until(() -> !feedback.get().isEmpty());
      assertThat(feedback.get())
          .isEqualTo(driver.lessons.text(turn.mistakes().get(mistake).text()));
    }
  }

  @Test
  @Tag("long")
  void healingEveryLinkInsteadOfOneGetsFeedback() throws IOException {
    try (var driver = new LessonDriver("one-bridge")) {
      driver.until(Phase.TURN);
      var turn = (Task.Turn) driver.view().lesson().pages().getFirst().task();
      var feedback = driver.lessons.mistakeProperty();
      assertThat(feedback.get()).isEmpty();

      driver.model.links().healAll();

      driver.until(() -> !feedback.get().isEmpty());
      assertThat(feedback.get()).isEqualTo(driver.lessons.text(turn.mistakes().getFirst().text()));
    }
  }

  @Test
  @Tag("long")
  void statusIsHiddenUntilTheAnswerAndTheHarmFollowsTheRun() throws IOException {
    try (var driver = new LessonDriver(TIMEOUT)) {
      var question = driver.model.presentation();
      driver.skipTo(1);
      assertThat(question.hides(Concealed.STATUS)).isTrue();
      assertThat(question.hides(Concealed.CONCLUSIONS)).isFalse();
      driver.model.operations().operate("n2", 1);
      driver.model.operations().operate("n4", 1);
      driver.until(Phase.READY);

      driver.lessons.next();
      assertThat(question.hides(Concealed.CONCLUSIONS)).as("while the question is set up").isTrue();
      driver.until(Phase.ASKING);
      driver.lessons.reveal();
      driver.until(Phase.REVEALED);

      assertThat(driver.holds(Expression.parse("value(every) = 3"))).isTrue();
      assertThat(question.hides(Concealed.STATUS)).isFalse();
      assertThat(harmIn(driver, driver.lessons.cluster()))
          .contains(harm(driver.view().lesson(), 1));
    }
  }

  private static Optional<String> harmIn(LessonDriver driver, ClusterSnapshot shown) {
    var lesson = driver.model.presentation().get().lesson().orElseThrow();
    return lesson.harmIn(shown).map(driver.lessons::text);
  }

  @ParameterizedTest
  @CsvSource({"total at start > 0, remove 'at'", "value(n9) < 0, n9", "total, ''"})
  void harmWithAnInvalidConditionIsRejected(String condition, String message) {
    var text = SmallLesson.of("nodes: 2", "- say: One.") + "harm: {when: %s, says: Bad}\n";

    assertThat(LessonFile.read(text.formatted("total < 0"), "small.yaml", 0).lesson()).isPresent();
    assertThat(LessonFile.read(text.formatted(condition), "small.yaml", 0).problems())
        .anyMatch(problem -> problem.isFatal() && problem.message().contains(message));
  }

  private static String harm(Lesson lesson, int index) {
    return lesson.harms().get(index).text().in(Lessons.language());
  }
}
