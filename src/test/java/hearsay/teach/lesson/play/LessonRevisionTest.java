package hearsay.teach.lesson.play;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Step;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Value;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What becomes of whoever plays a lesson while its author changes it.
class LessonRevisionTest {
  private static final Page READ = Lessons.read(List.of(), Expression.ALWAYS);
  private static final Page TURN =
      Lessons.turn(Expression.parse("total > 0"), new Step.Operate("n1", 1));

  private final StoryStage stage = new StoryStage();
  private long nanos;

  private static Page asking(Page.Form form, String answer) {
    var reveal = new Page.Reveal(List.of(), Expression.ALWAYS, LocalizedText.NONE);
    return Lessons.page(
        List.of(),
        Expression.ALWAYS,
        new Task.Question(
            form, LocalizedText.NONE, List.of(), Expression.parse(answer), false, reveal));
  }

  /// A player that went on as far as it can.
  private LessonPlayer played(Lesson lesson) {
    var player = new LessonPlayer(lesson, stage, nanos);
    for (int page = 0; page <= lesson.pages().size(); page++) {
      pulse(player);
      player.answer(new Value.Count(BigInteger.ZERO), "");
      pulse(player);
      player.next();
    }
    return player;
  }

  private void pulse(LessonPlayer player) {
    stage.work();
    player.pulse(++nanos);
  }

  @Test
  void pageStaysWhereItIsAndAsksWhatItAsksNow() {
    var player = played(Lessons.of(READ, TURN));
    assertThat(player.progress().phase()).isEqualTo(Phase.TURN);

    player.revise(Lessons.of(READ, asking(Page.Form.NUMBER, "value(n1)"), READ));

    assertThat(player.progress().shownPage()).isEqualTo(1);
    assertThat(player.progress().phase()).isEqualTo(Phase.ASKING);
  }

  @Test
  void lastPageIsShownWhenTheOneBeforeIsGone() {
    var player = played(Lessons.of(READ, READ, TURN));

    player.revise(Lessons.of(READ, READ));

    assertThat(player.progress().shownPage()).isEqualTo(1);
    assertThat(player.progress().phase()).isEqualTo(Phase.READY);
  }

  @Test
  void answerIsKeptUnlessItIsAskedInAnotherWay() {
    var player = played(Lessons.of(asking(Page.Form.NUMBER, "value(n1)"), TURN));

    player.revise(Lessons.of(asking(Page.Form.NUMBER, "value(n2)"), TURN));
    assertThat(player.progress().visits().getFirst().answer()).isNotNull();

    player.revise(Lessons.of(asking(Page.Form.NODE, "n1"), TURN));
    assertThat(player.progress().visits().getFirst().answer()).isNull();
  }

  @Test
  void lessonThatWasOverGoesOnWithAPageThatIsNew() {
    var player = played(Lessons.of(READ, READ));
    assertThat(player.progress().phase()).isEqualTo(Phase.FINISHED);

    player.revise(Lessons.of(READ, READ, TURN));
    player.next();
    pulse(player);

    assertThat(player.progress().phase()).isEqualTo(Phase.TURN);
  }
}
