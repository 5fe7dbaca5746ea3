package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.ReleasedLessons;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.grade.SavedAnswers;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.vote.VoteOptions;
import hearsay.ui.model.LessonDriver;
import hearsay.ui.model.PlayedLesson;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.command.MessageCommands;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LessonRemoteTest {
  @TempDir Path directory;

  private static void press(PlayedLesson played) {
    played.lab().sleep(Lessons.REVEAL_HOLD_NANOS);
    played.lab().pulse();
    played.lessons().next();
  }

  @Test
  void passesAQuestionAndATaskAsSkippedButNotByADoublePress() throws IOException {
    var steps =
        """
        - {say: A., ask: {form: number, answer: total, reveal: {do: add 1 at n1, say: One.}}}
        - {say: B., unlock: plus-minus, turn: {goal: total = 2, solution: add 1 at n2}}
        """;
    try (var played = new PlayedLesson(directory)) {
      played.open(SmallLesson.of("nodes: 2, hop: 0 ms", steps), Phase.ASKING);
      played.lessons().next();
      assertThat(played.phase()).isEqualTo(Phase.ASKING);

      press(played);
      played.until(Phase.REVEALED);
      press(played);
      played.until(Phase.TURN);
      press(played);
      played.until(Phase.READY);

      var view = played.view();
      assertThat(view.progress().shownPage()).isEqualTo(1);
      assertThat(SavedAnswers.of("", view.lesson(), 1, view.progress().visits()).pages().values())
          .hasSize(2)
          .allMatch(SavedAnswers.Work::isSkipped);
    }
  }

  @Test
  void playsOneMovePerPressAndGoingBackRestoresTheWaitingMessages() throws IOException {
    var steps =
        """
        - {say: A., do: [manual on, n1+1>m1]}
        - {say: B., do: m1>n2 m1>n3}
        """;
    try (var played = new PlayedLesson(directory)) {
      played.open(SmallLesson.of("nodes: 3, hop: 5 s", steps), Phase.READY);
      var model = played.lab().model();
      var level = model.appearance().levelProperty().get();
      var shown = model.snapshotProperty();

      played.lessons().next();
      played.lab().until(() -> shown.get().waiting().size() == 1 && !model.isBusy());
      played.lab().pulse();
      assertThat(model.isBusy()).isFalse();
      played.lessons().next();
      assertThat(model.isBusy()).isTrue();
      played.until(Phase.READY);
      assertThat(played.lessons().cluster().waiting()).isEmpty();

      played.lessons().back();
      played.lab().until(() -> shown.get().waiting().size() == 2);
      assertThat(model.appearance().levelProperty().get()).isEqualTo(level);
    }
  }

  @Test
  void countsTheStudentsMovesAndStillShowsTheSolution() throws IOException {
    try (var user = new LessonDriver("effect-before-cause")) {
      user.until(Phase.TURN);
      user.model.operations().operate("n3", 5);
      user.until(() -> user.lessons.cluster().waiting().size() == 2);
      new MessageCommands(user.model.gate(), user.model.captions())
          .deliver(user.lessons.cluster().waiting().getFirst());
      user.until(() -> user.progress().visits().getLast().moves() == 2);

      user.lessons.solve();
      user.until(Phase.READY);

      assertThat(user.holds(Expression.parse("value(n3) = -1"))).isTrue();
      assertThat(((Page.Task.Turn) user.view().lesson().pages().getFirst().task()).solutionMoves())
          .isEqualTo(4);
      user.lessons.close();
      user.until(() -> !user.lessons.cluster().isManual());
    }
  }

  @Test
  void classVotesOnEveryCartOfTheItemsInPlay() throws IOException {
    try (var user = new LessonDriver(ReleasedLessons.of("or-set"))) {
      var pages = user.view().lesson().pages();
      for (int page = 0; page < pages.size(); page++) {
        if (pages.get(page).task() instanceof Page.Task.Question it
            && it.form() == Page.Form.CART) {
          user.skipTo(page);
          break;
        }
      }
      var question = user.lessons.openQuestion().orElseThrow();

      assertThat(VoteOptions.isVotable(question)).isTrue();
      assertThat(VoteOptions.of(question, user.lessons.cluster()).answers())
          .extracting(Value::text)
          .containsExactly("empty", "milk", "eggs", "milk, eggs");
    }
  }
}
