package hearsay.teach.lesson.play;

import static hearsay.base.text.Wording.SHORTFALL;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Command;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.teach.lesson.AlternativeSetup;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LessonCommands;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Value;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LessonRunTest {
  private static final Expression AGREED = Expression.parse("agreed");
  private static final Expression ALL_COUNT = Expression.parse("value(every) = total");
  private static final Lesson.Claim NOTHING_LOST =
      new Lesson.Claim("nothing-lost", LocalizedText.NONE, ALL_COUNT);

  private static Lesson cutAndHeal(Command... reveal) {
    var cut = new Step.Cut(Set.of(new Link("n1", "n2"), new Link("n2", "n1")));
    var question =
        new Task.Question(
            Page.Form.NUMBER,
            LocalizedText.NONE,
            List.of(),
            Expression.parse("value(n2)"),
            false,
            new Page.Reveal(List.of(reveal), AGREED, LocalizedText.NONE));
    return Lessons.claiming(
        List.of(NOTHING_LOST),
        Lessons.turn(Expression.parse("cut(n1, n2)"), cut),
        Lessons.page(
            List.of(new Step.Together(Map.of("n1", Operation.of(1), "n2", Operation.of(1)))),
            Expression.ALWAYS,
            question));
  }

  @Test
  void solutionIsPlayedOnARealClusterWhichAnswersTheQuestions() throws IOException {
    var report = LessonRun.play(cutAndHeal(new Step.Heal(Set.of())), 1);

    assertThat(report.unmet()).isEmpty();
    assertThat(report.claims())
        .containsExactly(new RunReport.ClaimResult("nothing-lost", true, ""));
    assertThat(report.questions())
        .containsExactly(
            new RunReport.QuestionResult(
                2, new AnswerKey(new Value.Count(BigInteger.TWO), List.of())));
    assertThat(report.isSuccess()).isTrue();
  }

  @Test
  @Tag("long")
  void newsThatStandStillInAPauseAreNotWaitedFor() throws IOException {
    var report =
        LessonRun.play(
            Lessons.of(
                Lessons.read(List.of(new Step.Pause()), Expression.ALWAYS),
                Lessons.turn(Expression.parse("value(n2) = 1"), new Step.Operate("n1", 1)),
                Lessons.read(List.of(new Step.Play()), AGREED)),
            1);

    assertThat(report.unmet()).extracting(RunReport.Unmet::page).containsExactly(2);
  }

  @Test
  void claimThatFailsUnderAnotherRuleIsNamed() throws IOException {
    var part0 = new AlternativeSetup(Rule.VERSIONED, null, null, null, List.of());

    var report = LessonRun.play(part0.applyTo(cutAndHeal(new Step.Heal(Set.of()))), 1);

    assertThat(report.holds("nothing-lost")).isFalse();
    assertThat(report.claims().getFirst().missing())
        .startsWith(SHORTFALL.text("value", 1, "n1") + " " + SHORTFALL.text("equal", 2));
  }

  @Test
  @Tag("long")
  void whatCannotComeIsNotedAndNotWaitedForLong() throws IOException {
    var report = LessonRun.play(cutAndHeal(), 1);

    assertThat(report.unmet())
        .containsExactly(
            new RunReport.Unmet(
                2,
                SHORTFALL.text("lack.told", 1, "n1", "n2", "+1")
                    + " "
                    + SHORTFALL.text("heal", "n1–n2")));
    assertThat(report.isSuccess()).isFalse();
  }

  /// Half as long as a page is waited for at most.
  @Test
  @Timeout(30)
  @Tag("long")
  void newsThatHardlyEverArriveAreNotWaitedForOnceAllClaimsHold() throws IOException {
    var heard = new Lesson.Claim("counted", LocalizedText.NONE, Expression.parse("value(n1) = 1"));
    var deaf =
        Stream.of("lose 99.99 % on n1->n2", "add 1 at n1").map(LessonCommands::parse).toList();

    var report =
        LessonRun.play(Lessons.claiming(List.of(heard), Lessons.read(deaf, Expression.ALWAYS)), 1);

    assertThat(report.isSuccess()).as("%s", report).isTrue();
  }

  @Test
  void goalThatHeldBeforeItsTurnIsNoted() throws IOException {
    var report = LessonRun.play(Lessons.of(Lessons.turn(Expression.ALWAYS)), 1);

    assertThat(report.unmet())
        .containsExactly(new RunReport.Unmet(1, Texts.of(LessonRun.class).get("goal.early")));
  }

  @Test
  void whatTheClusterCannotDoIsNoted() throws IOException {
    var crash = new Step.Crash("n7");

    var report = LessonRun.play(Lessons.of(Lessons.read(List.of(crash), Expression.ALWAYS)), 1);

    assertThat(report.unmet())
        .singleElement()
        .extracting(RunReport.Unmet::missing)
        .asString()
        .contains("n7");
  }

  @Test
  void freshClusterTakesThePlaceOfTheOneThatAllBeganWith() throws IOException {
    var done =
        Stream.of("add 1 at n1", "start over with part0", "join 2", "isolate n1", "add 2 at n3")
            .map(LessonCommands::parse)
            .toList();
    var begun =
        new Lesson.Claim("begun", LocalizedText.NONE, Expression.parse("total at start = 0"));
    var counted =
        new Lesson.Claim(
            "counted",
            LocalizedText.NONE,
            Expression.parse("nodes = 4 and total = 2 and value(n1) = 0 and value(n4) = 2"));

    var report =
        LessonRun.play(
            Lessons.claiming(
                List.of(begun, counted), Lessons.read(done, Expression.parse("value(n4) = 2"))),
            1);

    assertThat(report.isSuccess()).as("%s", report).isTrue();
  }
}
