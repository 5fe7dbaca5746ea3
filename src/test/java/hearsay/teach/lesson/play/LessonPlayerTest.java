package hearsay.teach.lesson.play;

import static hearsay.base.text.Wording.SHORTFALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.contract.ContractViolation;
import hearsay.journal.event.Command;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.teach.lesson.AlternativeSetup;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Value;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;

class LessonPlayerTest {
  private static final Command ADD_3 = new Step.Operate("n1", 3);
  private static final Command ADD_2 = new Step.Operate("n1", 2);

  private final StoryStage stage = new StoryStage();
  private long nanos;

  private LessonPlayer play(Page... pages) {
    return new LessonPlayer(Lessons.of(pages), stage, nanos);
  }

  private void pulse(LessonPlayer player) {
    stage.work();
    player.pulse(++nanos);
  }

  private static Page question(Page.Form form, List<Page.Option> options, Expression answer) {
    var reveal =
        new Page.Reveal(List.of(ADD_2), Expression.parse("value(n1) >= 2"), Lessons.words("So."));
    return Lessons.page(
        List.of(),
        Expression.ALWAYS,
        new Task.Question(form, Lessons.words("What then?"), options, answer, false, reveal));
  }

  private static Page.Option option(long value) {
    return new Page.Option(
        Lessons.words("It says " + value),
        Expression.parse("value(n1) = " + value),
        Lessons.words("because of " + value),
        AlternativeSetup.SAME);
  }

  private static Value count(long number) {
    return new Value.Count(BigInteger.valueOf(number));
  }

  private static PageVisit.Outcome outcome(LessonPlayer player) {
    return player.progress().visits().getLast().outcome();
  }

  @Test
  void pageIsReadyOnceAllIsDoneAndWhatItWaitsForHolds() {
    var player = play(Lessons.read(List.of(ADD_3), Expression.parse("value(n1) >= 5")));

    player.pulse(1);
    assertThat(player.progress().phase()).isEqualTo(Phase.ENTERING);

    pulse(player);
    assertThat(player.progress().phase()).isEqualTo(Phase.ENTERING);
    assertThat(player.explainUnmet())
        .isEqualTo(SHORTFALL.text("value", 3, "n1") + " " + SHORTFALL.text("at_least", 5));

    stage.story.click("n1", 2);
    pulse(player);
    assertThat(player.progress().phase()).isEqualTo(Phase.READY);
    assertThat(player.explainUnmet()).isEmpty();
  }

  @Test
  void backAndNextAgainNeverRepeatWhatAPageDoes() {
    var player =
        play(
            Lessons.read(List.of(ADD_3), Expression.ALWAYS),
            Lessons.read(List.of(ADD_2), Expression.ALWAYS));
    pulse(player);
    player.next();
    pulse(player);

    player.back();
    player.back();
    assertThat(player.progress().shownPage()).isZero();
    assertThat(player.progress().isPast()).isTrue();

    player.next();
    assertThat(player.progress().isPast()).isFalse();
    assertThat(player.progress().phase()).isEqualTo(Phase.READY);
    assertThat(stage.asked).containsExactly("add 3 at n1", "add 2 at n1");
  }

  @Test
  void pageThatWasLeftNamesTheMomentAtWhichItWas() {
    var player =
        play(
            Lessons.read(List.of(ADD_3), Expression.ALWAYS),
            Lessons.read(List.of(), Expression.ALWAYS));
    pulse(player);
    var position = stage.snapshot().position();

    player.next();
    stage.story.click("n2", 1);
    pulse(player);

    assertThat(player.progress().visits().getFirst().leftAt()).isEqualTo(position);
  }

  @Test
  void nextWaitsForAPageThatIsNotDone() {
    var player =
        play(
            Lessons.turn(Expression.parse("value(n1) >= 3")),
            Lessons.read(List.of(), Expression.ALWAYS));
    pulse(player);

    player.next();

    assertThat(player.progress().shownPage()).isZero();
    assertThat(player.progress().hasNext()).isFalse();
    assertThat(player.progress().phase()).isEqualTo(Phase.TURN);
  }

  @Test
  void lessonEndsWithItsIdeaAndCanBeLookedThroughAgain() {
    var player = play(Lessons.read(List.of(), Expression.ALWAYS));
    pulse(player);

    player.next();
    player.next();
    assertThat(player.progress())
        .extracting(Progress::shownPage, Progress::phase)
        .containsExactly(1, Phase.FINISHED);
    assertThat(player.progress().hasNext()).isFalse();

    player.back();
    assertThat(player.progress().isPast()).isTrue();
    player.next();
    assertThat(player.progress().isPast()).isFalse();
  }

  @Test
  void turnIsOverOnceItsGoalHeldWhateverElseIsDone() {
    var player = play(Lessons.turn(Expression.parse("value(n1) >= 3")));
    pulse(player);
    assertThat(player.progress().phase()).isEqualTo(Phase.TURN);
    assertThat(player.explainUnmet())
        .isEqualTo(SHORTFALL.text("value", 0, "n1") + " " + SHORTFALL.text("at_least", 3));

    stage.story.click("n2", 7).click("n1", 4);
    pulse(player);
    stage.story.click("n1", -4);
    pulse(player);

    assertThat(player.progress().phase()).isEqualTo(Phase.READY);
  }

  @Test
  void turnWhoseGoalHeldBeforeIsOverAtOnce() {
    var player = play(Lessons.turn(Expression.parse("value(n1) >= 3")));
    stage.story.click("n1", 3);

    pulse(player);

    assertThat(player.progress().phase()).isEqualTo(Phase.READY);
  }

  @Test
  void hintsComeOneByOneAndNoMoreThanThereAre() {
    var player = play(Lessons.turn(Expression.parse("value(n1) >= 3")));
    player.hint();
    pulse(player);
    assertThat(player.progress().visits().getLast().hints()).isZero();

    for (var i = 0; i < 5; i++) {
      player.hint();
    }

    assertThat(player.progress().visits().getLast().hints()).isEqualTo(3);
  }

  @Test
  void whatExactlyIsMissingIsSaidToWhoAskedForAHint() {
    var player = play(Lessons.turn(Expression.parse("converged")));
    stage.story.click("n1", 1);
    pulse(player);
    assertThat(player.explainUnmet("en")).isEqualTo(SHORTFALL.text("lack", 1, "n2", "n1"));

    player.hint();

    assertThat(player.explainUnmet("en"))
        .startsWith(SHORTFALL.text("lack.told", 1, "n2", "n1", "+1"));
  }

  @Test
  void lessonDoesWhatATurnAsksForOnceAndRemembersThatItDid() {
    var player = play(Lessons.turn(Expression.parse("value(n1) >= 3"), ADD_2, ADD_3));
    pulse(player);

    player.solve();
    player.solve();
    pulse(player);

    assertThat(stage.asked).containsExactly("add 2 at n1", "add 3 at n1");
    assertThat(player.progress().phase()).isEqualTo(Phase.READY);
    assertThat(player.progress().visits().getLast().isSolutionShown()).isTrue();
  }

  @Test
  void predictionIsLockedBeforeTheClusterAnswers() {
    var player = play(question(Page.Form.NUMBER, List.of(), Expression.parse("value(n1)")));
    player.answer(count(1), "too early");
    pulse(player);
    assertThat(player.progress().phase()).isEqualTo(Phase.ASKING);
    assertThat(stage.asked).isEmpty();

    player.answer(count(2), "n1 counts");
    player.answer(count(9), "I have seen it");
    assertThat(outcome(player)).isNull();
    pulse(player);

    assertThat(player.progress().phase()).isEqualTo(Phase.REVEALED);
    assertThat(player.progress().visits().getLast().answer())
        .isEqualTo(new PageVisit.Answer(count(2), "n1 counts"));
    assertThat(outcome(player))
        .isEqualTo(
            new PageVisit.Outcome(new AnswerKey(count(2), List.of()), true, LocalizedText.NONE));
    assertThat(stage.asked).containsExactly("add 2 at n1");
  }

  @Test
  void wrongChoiceIsAnsweredWithItsOwnReason() {
    var options = List.of(option(0), option(2));
    var player = play(question(Page.Form.CHOICE, options, Expression.parse("2")));
    pulse(player);

    player.answer(count(1), "");
    pulse(player);

    assertThat(outcome(player))
        .isEqualTo(
            new PageVisit.Outcome(
                new AnswerKey(count(2), List.of(false, true)),
                false,
                Lessons.words("because of 0")));
  }

  @Test
  void choiceOfAnOptionThatIsNotThereIsABug() {
    var player =
        play(question(Page.Form.CHOICE, List.of(option(0)), Expression.parse("value(n1)")));
    pulse(player);

    assertThatThrownBy(() -> player.answer(count(2), "")).isInstanceOf(ContractViolation.class);
    assertThatThrownBy(() -> player.answer(count(0), "")).isInstanceOf(ContractViolation.class);
  }

  @Test
  void momentIsRememberedOnceAllBeforeItIsDone() {
    var between = new Command.Remember("between");
    var player = play(Lessons.read(List.of(ADD_3, between, ADD_2), Expression.ALWAYS));
    player.pulse(1);
    assertThat(stage.asked).containsExactly("add 3 at n1");

    pulse(player);
    pulse(player);

    var remembered = player.snapshots().remembered();
    assertThat(
            Expression.parse("value(n1)")
                .evaluate(player.snapshots().at(remembered.get("between"))))
        .isEqualTo(count(3));
    assertThat(
            Expression.parse("value(n1)")
                .evaluate(player.snapshots().at(remembered.get(LessonPlayer.START))))
        .isEqualTo(count(0));
    assertThat(Expression.parse("value(n1)").evaluate(player.snapshots())).isEqualTo(count(5));
  }

  @Test
  void waitBeyondItsLimitIsOverdueUnlessTimeStandsStill() {
    var player = play(Lessons.read(List.of(), Expression.parse("value(n1) >= 1")));
    player.pulse(Page.WAIT_TIMEOUT.toNanos());
    assertThat(player.progress().isOverdue()).isFalse();

    stage.story.happens(new JournalEvent.Paused());
    player.pulse(3 * Page.WAIT_TIMEOUT.toNanos());
    assertThat(player.progress().isOverdue()).isFalse();

    stage.story.happens(new JournalEvent.Resumed());
    player.pulse(3 * Page.WAIT_TIMEOUT.toNanos() + 1);
    assertThat(player.progress().isOverdue()).isTrue();
  }

  @Test
  void whatTheClusterCouldNotDoIsSaidFirst() {
    var player = play(Lessons.read(List.of(new Step.Join(1)), Expression.parse("value(n1) >= 1")));

    pulse(player);

    assertThat(player.explainUnmet()).startsWith("can't ");
  }

  @Test
  void whatIsWaitedForCanBeSkipped() {
    var never = Expression.parse("1 = 2");
    var reveal = new Page.Reveal(List.of(ADD_2), never, Lessons.words("So."));
    var question =
        new Task.Question(
            Page.Form.NUMBER,
            LocalizedText.NONE,
            List.of(),
            Expression.parse("value(n1)"),
            false,
            reveal);
    var player = play(Lessons.turn(never), Lessons.page(List.of(), never, question));

    player.skip();
    assertThat(player.progress().phase()).isEqualTo(Phase.TURN);
    player.skip();
    assertThat(player.progress().phase()).isEqualTo(Phase.READY);
    player.skip();
    player.next();
    player.skip();
    assertThat(player.progress().phase()).isEqualTo(Phase.ASKING);
    player.skip();
    pulse(player);
    assertThat(player.progress().phase()).isEqualTo(Phase.REVEALING);
    player.skip();

    assertThat(player.progress().phase()).isEqualTo(Phase.REVEALED);
    assertThat(outcome(player))
        .isEqualTo(
            new PageVisit.Outcome(new AnswerKey(count(2), List.of()), false, LocalizedText.NONE));
  }
}
