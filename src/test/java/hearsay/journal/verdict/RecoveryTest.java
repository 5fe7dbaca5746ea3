package hearsay.journal.verdict;

import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.OperationSet;
import java.math.BigInteger;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Nodes that come back as who they were.
class RecoveryTest {
  private static final Tally THREE_UP = new Tally(3, 0);

  private static Verdict.Converged converged(int nodes, long value) {
    return new Verdict.Converged(nodes, BigInteger.valueOf(value));
  }

  private static ActorId actor(Story story, String node) {
    return story.node(node).actor();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aNodeThatComesBackWithItsHistoryCountsNothingTwice(Rule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 3).tell("n1", "n2");

    story.crash("n1").recover("n1");

    assertThat(story.verdict()).isEqualTo(converged(2, 3));
    assertThat(story.snapshot().operations().value()).isEqualTo(BigInteger.valueOf(3));
    assertThat(story.click("n1", 1).tell("n1", "n2").verdict()).isEqualTo(converged(2, 4));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whatOnlyItsDiskHoldsIsHeldByTheCrashedNode(Rule rule) {
    var story = Story.logged(rule, "n1", "n2").click("n2", 3).crash("n2");

    assertThat(story.verdict()).isEqualTo(new Verdict.HeldOnlyByCrashed(Map.of("n2", THREE_UP)));

    story.recover("n2").tell("n2", "n1");

    assertThat(story.verdict()).isEqualTo(converged(2, 3));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aCrashedNodeHoldsItsOwnOperationsBeforeOthersThatHeardThem(Rule rule) {
    var story = Story.logged(rule, "n1", "n2", "n3").click("n3", 3).tell("n3", "n2");

    story.crash("n2").crash("n3");

    if (rule == Rule.PN) {
      assertThat(story.verdict()).isEqualTo(new Verdict.HeldOnlyByCrashed(Map.of("n3", THREE_UP)));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whatTheLogShowsAndNobodyHeardOfIsLearntFromIt(Rule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 2).tell("n1", "n2");
    story.clicked("n1", 1).apply("n1", 1);
    story.happens(
        new JournalEvent.OperationsInDoubt("n1", 1, 0, Detail.literal("the disk failed")));
    assertThat(story.verdict()).isEqualTo(converged(2, 2));
    assertThat(story.node("n1").activity())
        .isEqualTo(Detail.of("card.doubt", "+1", "the disk failed"));
    assertThat(story.snapshot().operations().recentRequests())
        .noneMatch(click -> click.applied() == null);

    story.crash("n1").recover("n1");

    assertThat(story.snapshot().operations().value()).isEqualTo(BigInteger.valueOf(3));
    assertThat(story.tell("n1", "n2").verdict()).isEqualTo(converged(2, 3));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whatTheLogDoesNotShowWasNeverCounted(Rule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 2).tell("n1", "n2");
    story.clicked("n1", 1);
    story.happens(
        new JournalEvent.OperationsInDoubt("n1", 1, 0, Detail.literal("the disk failed")));

    assertThat(story.crash("n1").recover("n1").verdict()).isEqualTo(converged(2, 2));
  }

  @Test
  void underPart0AnOlderStateFromTheLogHoldsWhatItHeldThen() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1);
    var logged = new VersionedCounter(1, 1);
    story.tell("n1", "n2").click("n2", 1).tell("n2", "n1").crash("n1").recover("n1", logged);

    var lineages = story.snapshot().operations().lineages();

    assertThat(lineages.heldBy("n1")).isEqualTo(OperationSet.range(0, 1));
    assertThat(story.tell("n2", "n1").verdict()).isEqualTo(converged(2, 2));
  }

  @Test
  void theCardSaysWhatTheLogHeldAndThatItsEndWasTorn() {
    var story = Story.of(Rule.PN, "n1").click("n1", 1).crash("n1").recover("n1");

    story.happens(new JournalEvent.LogRecovered("n1", 1, Detail.NONE));
    assertThat(story.node("n1").activity()).isEqualTo(Detail.of("card.log", "v1"));

    story.happens(
        new JournalEvent.LogRecovered("n1", 1, Detail.literal("17 bytes at offset 4,711")));
    assertThat(story.node("n1").activity()).isEqualTo(Detail.of("card.torn", "v1"));
  }

  private static CounterState nothing() {
    return PnCounter.empty();
  }

  @Test
  void whatAnAmnesiacNodeCountsBeforeItsPeersRemindItIsHiddenAndNamed() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n2", 5).tell("n2", "n1");
    story.happens(new JournalEvent.AmnesiaChanged(true)).crash("n2").recover("n2", nothing());
    assertThat(story.node("n2").activity()).isEqualTo(Detail.of("card.forgot"));

    story.click("n2", 3).tell("n2", "n1").tell("n1", "n2");

    var hidden = new Verdict.LostToAmnesia(Map.of("n2", THREE_UP), Map.of());
    assertThat(story.verdict()).isEqualTo(hidden);
    assertThat(story.verdict().text()).isEqualTo(VERDICT.text("amnesia", "n2: +3"));
    assertThat(Explanation.of(story.snapshot()).missing())
        .extracting(Explanation.Missing::text)
        .containsExactly(VERDICT.text("lacks", "n1, n2", 2, "+3", "n2"));
  }

  @Test
  void whatWasForgottenAndWhatWasLostWithACrashAreToldApart() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3").click("n2", 5).tell("n2", "n1");
    story.happens(new JournalEvent.AmnesiaChanged(true)).crash("n2").recover("n2", nothing());
    story.click("n2", 5).click("n3", 1).remove("n3");

    assertThat(story.verdict().text())
        .isEqualTo(VERDICT.text("also_lost", VERDICT.text("amnesia", "n2: +5"), "n3: +1"));
    assertThat(actor(story, "n2").name()).isEqualTo("n2");
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aCrashedNodeHoldsNothingAloneUnlessItHasALog(Rule rule) {
    var logged = Story.logged(rule, "n1", "n2").click("n2", 3).crash("n2");
    var forgetful = Story.of(rule, "n1", "n2").click("n2", 3).crash("n2");

    assertThat(logged.snapshot().heldOnlyBy(Set.of("n2"))).isEqualTo(THREE_UP);
    assertThat(forgetful.snapshot().heldOnlyBy(Set.of("n2"))).isEqualTo(Tally.ZERO);
  }
}
