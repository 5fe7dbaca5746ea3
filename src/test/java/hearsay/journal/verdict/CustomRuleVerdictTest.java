package hearsay.journal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Tally;
import hearsay.journal.CustomJournal;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CustomRuleVerdictTest {
  private static final Texts TEXTS = Texts.of(Verdict.class, "rule");

  private final CustomJournal run = CustomJournal.counter(BigInteger::max, "n1", "n2", "n3");

  @Test
  void agreedValueIsComparedWithTheTrueTotal() {
    assertThat(run.play("n1+10").verdict()).isEqualTo(new Verdict.Spreading(1, 3));
    assertThat(run.play("n1>n2 n1>n3").verdict())
        .isEqualTo(new Verdict.Converged(3, BigInteger.TEN));
    assertThat(run.play("n1+1 n2+1 n1>n2 n2>n1 n2>n3").verdict())
        .isEqualTo(
            new Verdict.AgreeButWrong(BigInteger.valueOf(11), BigInteger.valueOf(12), Map.of()));
  }

  @Test
  void verdictStaysTheSameWhileTheValuesKeepGrowing() {
    var sums = CustomJournal.counter(BigInteger::add, "n1", "n2").play("n1+1 n1>n2");

    for (int round = 0; round < 10; round++) {
      assertThat(sums.play(round % 2 == 0 ? "n2>n1" : "n1>n2").verdict())
          .isEqualTo(new Verdict.CounterDiverged(BigInteger.ONE));
    }
    assertThat(sums.state("n1").asCounter().value()).isGreaterThan(BigInteger.TEN);
  }

  @Test
  void crashLosesTheUpdatesThatWereNotSent() {
    run.play("n1+10 n1>n2 n1>n3 n1-1").happens(new JournalEvent.NodeCrashed("n1"));

    assertThat(run.verdict()).isEqualTo(new Verdict.LostWithCrash(Map.of("n1", new Tally(0, 1))));
    assertThat(run.snapshot().nodes().get("n1").lost()).isEqualTo(new Tally(0, 1));
  }

  @Test
  void failedMergeIsTheVerdictUntilTheNodeHasThoseUpdates() {
    var failed = new Verdict.MergeFailed(List.of("n2"), CustomJournal.FAULT);

    assertThat(run.play("n1+1 n1>n3 n1!n2").verdict()).isEqualTo(failed);
    assertThat(run.play("n2+1").verdict()).isEqualTo(failed);
    assertThat(run.play("n3>n2").verdict()).isEqualTo(new Verdict.Spreading(1, 3));
    assertThat(failed.text()).isEqualTo(TEXTS.get("merge_failed", "n2"));
  }

  @Test
  void failedMergeOfUpdatesThatWereLostSinceIsNotBlamed() {
    run.play("n1+1 n1!n2").happens(new JournalEvent.NodeCrashed("n1"));

    assertThat(run.play("n3+1").verdict()).isEqualTo(new Verdict.Spreading(1, 2));
  }

  @Test
  void failedUpdateIsNotBlamedOnTheMerge() {
    run.happens(new JournalEvent.RuleFailed("n2", CustomJournal.FAULT));

    assertThat(run.play("n1+1").verdict()).isEqualTo(new Verdict.Spreading(1, 3));
  }

  @Test
  void faultStandsUntilItsNodeChangesOrStops() {
    run.play("n1+1 n1!n2 n1!n3 n2!n1");
    assertThat(run.snapshot().ruleFaults())
        .containsOnlyKeys("n1", "n2", "n3")
        .containsValue(CustomJournal.FAULT);

    assertThat(run.play("n1>n2").snapshot().ruleFaults()).containsOnlyKeys("n1", "n3");
    assertThat(run.play("n1+1").snapshot().ruleFaults()).containsOnlyKeys("n3");
    assertThat(run.happens(new JournalEvent.NodeCrashed("n3")).snapshot().ruleFaults()).isEmpty();
  }

  @Test
  void clockContinuesAcrossAFork() {
    long before = run.play("n1+1").snapshot().clockMillis();

    assertThat(run.fork().snapshot().cartLedger().epochMillis()).isEqualTo(before).isPositive();
  }

  @Test
  void itemThatNobodyAddedDidNotComeBack() {
    var bread = Set.of(Item.BREAD);
    var carts = CustomJournal.cart(bread, "n1", "n2");

    assertThat(carts.verdict())
        .isEqualTo(new Verdict.CartAnomaly(bread, Set.of(), Set.of(), bread));
    assertThat(carts.verdict().text())
        .isEqualTo(TEXTS.get("never_added", CartNames.items(bread), 1));

    var both = Set.of(Item.MILK, Item.BREAD);
    carts.play("n1+milk n1>n2 n1-milk n1>n2 n2>n1");

    assertThat(carts.verdict())
        .isEqualTo(new Verdict.CartAnomaly(both, Set.of(), Set.of(Item.MILK), bread));
    assertThat(carts.verdict().text())
        .isEqualTo(TEXTS.get("wrong_cart", "", 1, CartNames.items(both)));
  }

  @Test
  void hugeValueIsRoundedInTheText() {
    var huge = BigInteger.valueOf(-12_346).multiply(BigInteger.TEN.pow(95));

    assertThat(new Verdict.AgreeButWrong(huge, BigInteger.ONE, Map.of()).text())
        .contains("−1.235e+99");
    assertThat(NodeNames.number(BigInteger.TEN.pow(39))).isEqualTo("1" + ",000".repeat(13));
  }
}
