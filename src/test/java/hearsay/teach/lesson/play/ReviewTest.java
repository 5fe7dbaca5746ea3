package hearsay.teach.lesson.play;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Step;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.grade.Score;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Each page adds another power of two at n1, so the value tells which pages have been played.
class ReviewTest {
  private static final Lesson LESSON =
      Lessons.of(
          Lessons.turn(Expression.parse("value(n1) = 1"), new Step.Operate("n1", 1)),
          question(2),
          question(4),
          Lessons.read(List.of(new Step.Operate("n1", 8)), Expression.ALWAYS),
          question(16),
          question(32));

  private StoryStage stage = new StoryStage();
  private LessonPlayer player =
      new LessonPlayer(LESSON, stage, 0, Progress.reviewOf(List.of(2, 5)));
  private long nanos;

  private static Page question(int added) {
    var reveal =
        new Page.Reveal(
            List.of(new Step.Operate("n1", added)), Expression.ALWAYS, Lessons.words("So."));
    var answer = Expression.parse("value(n1)");
    return Lessons.page(
        List.of(),
        Expression.ALWAYS,
        new Task.Question(
            Page.Form.NUMBER, Lessons.words("What then?"), List.of(), answer, false, reveal));
  }

  private Progress settle() {
    for (int pulse = 0; pulse < 20; pulse++) {
      stage.work();
      player.pulse(++nanos);
    }
    return player.progress();
  }

  private void answer(int number) {
    assertThat(settle().phase()).isEqualTo(Phase.ASKING);
    player.answer(new Value.Count(BigInteger.valueOf(number)), "");
    settle();
  }

  private void reopen() {
    var checkpoint = player.checkpoint();
    stage = new StoryStage();
    player = new LessonPlayer(LESSON, stage, nanos, checkpoint);
  }

  @Test
  void playsUpToEachAskedPageAndNoFurther() {
    assertThat(settle().shownPage()).isEqualTo(1);
    assertThat(stage.asked).containsExactly("add 1 at n1");

    answer(3);
    assertThat(player.progress().isComplete(LESSON)).isFalse();
    player.next();
    assertThat(settle().shownPage()).isEqualTo(4);
    assertThat(stage.asked).hasSize(4).endsWith("add 8 at n1");

    answer(31);
    assertThat(player.progress().isComplete(LESSON)).isTrue();
    assertThat(player.progress().hasTaskLeft(LESSON)).isFalse();
    player.next();
    assertThat(settle().shownPage()).isEqualTo(6);
    assertThat(player.progress().furthestPage()).isEqualTo(4);
    assertThat(stage.asked).hasSize(5);
    assertThat(Score.of(LESSON, player.progress())).isEqualTo(new Score(2, List.of(), false, true));
  }

  @Test
  void backAndNextTurnOnlyToAskedPages() {
    answer(3);
    player.next();
    answer(31);
    player.next();

    for (int page : List.of(4, 1, 1)) {
      player.back();
      assertThat(player.progress().shownPage()).isEqualTo(page);
    }
    for (int page : List.of(4, 6, 6)) {
      player.next();
      assertThat(player.progress().shownPage()).isEqualTo(page);
    }
  }

  @Test
  void continuesFromEveryCheckpoint() {
    settle();
    assertThat(player.checkpoint()).isEqualTo(Progress.reviewOf(List.of(2, 5)));

    answer(4);
    reopen();
    assertThat(player.progress().shownPage()).isEqualTo(4);
    answer(31);
    reopen();

    var end = settle();
    assertThat(end.phase()).isEqualTo(Phase.FINISHED);
    assertThat(end.visits()).hasSameSizeAs(LESSON.pages());
    assertThat(Score.of(LESSON, end)).isEqualTo(new Score(2, List.of(2), false, true));
  }

  @Test
  void skippedPageIsMissedAndLeadsToTheNextAskedPage() {
    settle();
    player.skipStep();
    assertThat(settle().shownPage()).isEqualTo(4);
    answer(31);

    assertThat(Score.of(LESSON, player.progress())).isEqualTo(new Score(2, List.of(2), true, true));
  }
}
