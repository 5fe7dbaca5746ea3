package hearsay.journal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.OperationRequest;
import java.math.BigInteger;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A cluster that goes on from a moment of another's past is judged as that one was.
class ForkedTest {
  private static void assertJudgedAlike(Story story) {
    var before = story.verdict();

    story.fork();

    assertThat(story.verdict()).isEqualTo(before);
    assertThat(Explanation.of(story.snapshot()).missing())
        .as("moments of the other cluster mean nothing here")
        .allSatisfy(lack -> {
          assertThat(lack.sinceNanos()).isNull();
          assertThat(lack.lastReceivedNanos()).isNull();
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whatWasConvergedIs(Rule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 2).tell("n1", "n2");

    assertJudgedAlike(story);

    assertThat(story.click("n2", 1).tell("n2", "n1").verdict())
        .isEqualTo(new Verdict.Converged(2, BigInteger.valueOf(3)));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whatWasCutOffIs(Rule rule) {
    var story =
        Story.of(rule, "n1", "n2", "n3").partition(Set.of("n1"), Set.of("n2", "n3")).click("n2", 1);

    assertThat(story.verdict()).isInstanceOf(Verdict.Partitioned.class);
    assertJudgedAlike(story);
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whatOnlyACrashedNodeHeldItHolds(Rule rule) {
    var story = Story.logged(rule, "n1", "n2", "n3").click("n1", 1).crash("n1");

    assertThat(story.verdict()).isInstanceOf(Verdict.HeldOnlyByCrashed.class);
    assertJudgedAlike(story);
  }

  @Test
  void whatWasLostStaysLost() {
    var story =
        Story.of(Rule.VERSIONED, "n1", "n2")
            .click("n1", 1)
            .click("n2", 1)
            .click("n2", 1)
            .tell("n2", "n1");

    assertThat(story.verdict()).isInstanceOf(Verdict.AgreeButWrong.class);
    assertJudgedAlike(story);
    assertThat(story.node("n2").lost()).as("the mark on its card").isEqualTo(new Tally(1, 0));
  }

  @Test
  void nodesThatAreStartedOneByOneDoNotAgreeBeforeAllAreThere() {
    var story =
        Story.of(Rule.VERSIONED, "n1", "n2", "n3")
            .click("n1", 1)
            .click("n2", 1)
            .click("n3", 1)
            .click("n3", 1);
    var before = story.snapshot().operations().lineages();

    story.fork();

    var after = story.snapshot().operations().lineages();
    for (var node : new String[] {"n1", "n2", "n3"}) {
      assertThat(after.heldBy(node)).as(node).isEqualTo(before.heldBy(node));
    }
    assertThat(after.lost()).isEqualTo(before.lost());
  }

  @Test
  void whatOnlyAFrameHeldIsLost() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1);
    story.send("n1", "n2");
    story.crash("n1").start("n1");
    assertThat(story.verdict()).isInstanceOf(Verdict.Spreading.class);

    story.fork();

    assertThat(story.verdict())
        .isEqualTo(
            new Verdict.AgreeButWrong(
                BigInteger.ZERO, BigInteger.ONE, Map.of("n1", new Tally(1, 0))));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void clicksThatWaitAreLeftBehind(Rule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 1).clicked("n2", 1);

    story.fork();

    assertThat(story.snapshot().operations().recentRequests())
        .extracting(OperationRequest::node)
        .containsExactly("n1");
  }

  @Test
  void whatNodesHadHeardOfStillTellsWhichClicksAreConcurrent() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1).tell("n1", "n2").fork();

    story.click("n2", 1);

    var clicks = story.snapshot().operations().recentRequests();
    assertThat(clicks.get(1).isConcurrentWith(clicks.get(0))).isFalse();
    assertThat(story.node("n2").state()).isEqualTo(new VersionedCounter(2, 2));
  }

  @Test
  void aNodeWhoseStateIsAheadOfTheLedgerBringsItsOperations() {
    var story = Story.of(Rule.PN, "n1");
    story.apply("n1", 3);

    story.fork();

    assertThat(story.node("n1").state()).isNotEqualTo(PnCounter.empty());
    assertThat(story.verdict()).isEqualTo(new Verdict.Converged(1, BigInteger.valueOf(3)));
  }

  @Test
  void whatMergingByAdditionMadeOfAClickIsNotAcknowledgedByARestart() {
    var started =
        new JournalEvent.ClusterStarted(
            Rule.PN, "mesh", 0, 1, true, InjectedBug.ADDITION, null, null, null);
    var story = Story.logged(Rule.PN).happens(started).start("n1").click("n1", 1);
    var inflated = PnCounter.empty().plus(story.node("n1").actor(), 619, 0);

    story.crash("n1").recover("n1", inflated);

    assertThat(story.snapshot().operations().value()).isOne();
  }
}
