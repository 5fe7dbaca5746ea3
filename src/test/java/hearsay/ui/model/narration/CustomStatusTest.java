package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Approvals;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.CustomRule;
import hearsay.engine.rule.RuleFault;
import hearsay.engine.rule.TestRules;
import hearsay.journal.event.JournalEvent;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.narration.claim.RuleValue;
import hearsay.ui.model.narration.claim.VerdictText.Tone;
import hearsay.ui.model.narration.custom.CustomClaim;
import hearsay.ui.model.pulse.ShownMoment;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CustomStatusTest {
  private static final String EXCHANGE = " n1>n2 n2>n1 n1>n3";
  private static final RuleFault FAULT = TestRules.fault(RuleFault.Kind.EXCEPTION);

  static CustomRule maximum() {
    return TestRules.oneNumber(BigInteger::max);
  }

  /// A PN-counter that fails on an increment of 10, and on merging a total below −1.
  static CustomRule failing() {
    return TestRules.counter(
        PnCounter.empty(),
        (state, update) -> failIf(update.operation().equals(Operation.of(10)), plus(state, update)),
        (own, other) -> failIf(other.value().intValue() < -1, own.merge(other)),
        PnCounter::value);
  }

  /// A PN-counter whose state also counts its merges.
  static CustomRule tallying() {
    record State(PnCounter counter, int merges) {
      @Override
      public String toString() {
        return "(%s, %d)".formatted(counter.value(), merges);
      }
    }
    return TestRules.counter(
        new State(PnCounter.empty(), 0),
        (state, update) -> new State(plus(state.counter(), update), state.merges()),
        (own, other) -> new State(own.counter().merge(other.counter()), own.merges() + 1),
        state -> state.counter().value());
  }

  private static PnCounter plus(PnCounter state, Update update) {
    var tally = update.operation().tally();
    return state.plus(update.replica(), tally.increments(), tally.decrements());
  }

  private static PnCounter failIf(boolean fails, PnCounter result) {
    if (fails) {
      throw FAULT;
    }
    return result;
  }

  @Test
  void comparesAnAgreedValueWithTheTrueTotal() {
    var status = status(new CustomRun(maximum()).play("n1+1 n2+1" + EXCHANGE));

    assertThat(status.headline()).isEqualTo(new CustomClaim.AllWrong(count(1), count(2)));
    assertThat(status.text().tone()).isEqualTo(Tone.WRONG);
  }

  @Test
  void aStorysAnomalyIsTheHeadlineWhileItsLinksAreCut() {
    var counter = status(new CustomRun(maximum()).play("n1+1 n2+1 n1>n2").cutAll());
    var cart =
        status(new CustomRun(TestRules.unionCart()).play("n1+milk n1>n2 n1-milk n2>n1").cutAll());

    assertThat(counter.headline())
        .isEqualTo(new CustomClaim.SomeWrong(List.of("n2"), count(1), count(2)));
    assertThat(counter.line()).containsInstanceOf(CustomClaim.Merge.class);
    assertThat(counter.heal()).isNotEmpty();
    assertThat(cart.headline())
        .isEqualTo(
            new CustomClaim.SomeWrong(
                List.of("n1"),
                new RuleValue.Cart(Set.of(Item.MILK)),
                new RuleValue.Cart(Set.of())));
  }

  @Test
  void aLostUpdateIsNotBlamedOnTheRule() {
    var run = new CustomRun(maximum()).play("n1+1 n2+1" + EXCHANGE + " n3+10").crash("n3");

    assertThat(status(run).headline())
        .isEqualTo(new CustomClaim.SomeWrong(List.of("n1", "n2"), count(1), count(2)));
  }

  @Test
  void aFaultStandsUntilItsNodeChangesAndIsSpoken() {
    var run = new CustomRun(failing()).play("n1+10 n2+1 n2>n3").cutAll();
    var status = status(run);

    assertThat(status.headline()).isEqualTo(new CustomClaim.Fault(List.of("n1"), FAULT.detail()));
    assertThat(status.text().detail()).isEqualTo(FAULT.detail().text());
    assertThat(status.announcement()).endsWith(FAULT.detail().text());
    assertThat(status(run.play("n1+1")).text().tone()).isEqualTo(Tone.APART);
  }

  @Test
  void aRunawayValueIsShortenedSoThatTheCorrectOneStaysVisible() {
    var rule = TestRules.oneNumber((_, other) -> other.multiply(BigInteger.TEN.pow(30)));

    assertThat(status(new CustomRun(rule).play("n1-1 n1>n2")).headline().text())
        .contains("−1.000e+30");
  }

  @Test
  void wordsEachStepOfAStory() {
    var removal = "n1+milk n1>n2 n1-milk n2+eggs";
    Approvals.verify(
        "custom-status",
        String.join(
            "",
            report("right counter", TestRules.counter(), "n1+1 n2-10"),
            report("maximum", maximum(), "n1+1 n2+1"),
            report("sum", TestRules.oneNumber(BigInteger::add), "n1+1 n2+10"),
            report("counts its merges", tallying(), "n1+1 n1>n2 n2+1"),
            report("failing", failing(), "n1+10 n1-10"),
            report("right cart", TestRules.cart(), removal),
            report("union", TestRules.unionCart(), removal)));
  }

  private static String report(String title, CustomRule rule, String story) {
    var report = new StringBuilder("== " + title + "\n");
    var run = new CustomRun(rule);
    for (var step : (story + EXCHANGE).split(" ", -1)) {
      run.play(step).story.happens(new JournalEvent.Paused());
      var status = status(run);
      var totals = status.totals().isEmpty() ? "" : " | " + status.totalsText();
      report.append(
          "%-8s %s | %s%s\n".formatted(step, status.text().text(), status.text().detail(), totals));
    }
    WhyText.of(run.story.snapshot(), new JournalTimes(run.story.spread(1)), 0)
        .lines()
        .forEach(line -> report.append("Why?     ").append(line).append('\n'));
    return report.toString();
  }

  private static RuleValue count(long number) {
    return new RuleValue.Count(BigInteger.valueOf(number));
  }

  private static Status status(CustomRun run) {
    var now = run.story.snapshot();
    var moment = new ShownMoment(now, now, List.of(), true, true, now.atNanos(), 0);
    return new StatusFollower(() -> run.story.spread(1)).onFrame(moment);
  }
}
