package hearsay.journal.verdict;

import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.ActorLimit;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class VerdictTest {
  private static final Tally ONE_UP = new Tally(1, 0);

  private static Story pn(String... nodes) {
    return Story.of(Rule.PN, nodes);
  }

  @Test
  void aFreshClusterHasConverged() {
    assertThat(pn("n1", "n2").verdict()).isEqualTo(new Verdict.Converged(2, BigInteger.ZERO));
  }

  @Test
  void newsSpreadsUntilAllHaveHeard() {
    var story = pn("n1", "n2", "n3").click("n1", 1).tell("n1", "n2");

    assertThat(story.verdict()).isEqualTo(new Verdict.Spreading(2, 3));
    assertThat(story.verdict().text()).isEqualTo(VERDICT.text("spreading", 2, 3));

    story.tell("n2", "n3");

    assertThat(story.verdict()).isEqualTo(new Verdict.Converged(3, BigInteger.ONE));
    assertThat(story.verdict()).isInstanceOf(Verdict.Converged.class);
  }

  @Test
  void whenEachLacksSomethingNobodyHasHeardAll() {
    var story = pn("n1", "n2", "n3").click("n1", 1).click("n2", 1);

    assertThat(story.verdict()).isEqualTo(new Verdict.Spreading(0, 3));
    assertThat(story.verdict().text()).isEqualTo(VERDICT.text("spreading.none"));
  }

  @Test
  void equalStatesAreConvergedEvenWhenCutApart() {
    var story = pn("n1", "n2").cut("n1", "n2");

    assertThat(story.verdict()).isEqualTo(new Verdict.Converged(2, BigInteger.ZERO));
  }

  @Test
  void whatSeveralSidesHoldIsLackedOnce() {
    var story =
        pn("n1", "n2", "n3")
            .click("n1", 1)
            .tell("n1", "n2")
            .cut("n1", "n2")
            .cut("n1", "n3")
            .cut("n2", "n3");

    assertThat(((Verdict.Partitioned) story.verdict()).missing())
        .containsExactly(VERDICT.text("group.lacks.all", "A", 1));
  }

  @Test
  void aCutThatKeepsNewsApartNamesTheLinkToHealAndWhoLacksWhat() {
    var story =
        pn("n1", "n2", "n3", "n4", "n5")
            .partition(Set.of("n1", "n2"), Set.of("n3", "n4", "n5"))
            .click("n1", 1)
            .tell("n1", "n2");

    assertThat(story.verdict())
        .isEqualTo(
            new Verdict.Partitioned(
                List.of(new Link("n1", "n3")), List.of(VERDICT.text("group.lacks", "A", 1, "B"))));
    assertThat(story.verdict().text()).isEqualTo(VERDICT.text("cut", "n1–n3"));
    assertThat(Explanation.of(story.snapshot()).missing())
        .extracting(
            Explanation.Missing::nodes,
            Explanation.Missing::origin,
            Explanation.Missing::operations)
        .containsExactly(tuple(List.of("n3", "n4", "n5"), "n1", ONE_UP));
    assertThat(Explanation.of(story.snapshot()).missing().getFirst().text())
        .isEqualTo(VERDICT.text("lacks", "n3, n4, n5", 2, "+1", "n1"));
  }

  @Test
  void newsThatCanStillPassOneWayOnlySpreads() {
    var story = pn("n1", "n2").sever("n2", "n1").click("n1", 1);

    assertThat(story.verdict()).isEqualTo(new Verdict.Spreading(1, 2));
    assertThat(story.verdict().text()).isEqualTo(VERDICT.text("spreading", 1, 2));
  }

  @Test
  void newsAgainstAOneWayCutIsCutOff() {
    var story = pn("n1", "n2").sever("n2", "n1").click("n2", 1);

    assertThat(story.verdict())
        .isEqualTo(
            new Verdict.Partitioned(
                List.of(new Link("n1", "n2")), List.of(VERDICT.text("group.lacks", "A", 1, "B"))));
  }

  @Test
  void aRingOfOneWayGroupsNeedsOnlyTheLinkThatClosesIt() {
    var story =
        pn("n1", "n2", "n3")
            .sever("n2", "n1")
            .sever("n3", "n2")
            .cut("n1", "n3")
            .click("n3", 1)
            .click("n2", 1);

    assertThat(story.verdict())
        .isInstanceOfSatisfying(
            Verdict.Partitioned.class,
            cut -> assertThat(cut.heal()).containsExactly(new Link("n1", "n3")));
  }

  @Test
  void threePartsWithNewsInEachNeedTwoLinks() {
    var story =
        pn("n1", "n2", "n3")
            .cut("n1", "n2")
            .cut("n2", "n3")
            .cut("n1", "n3")
            .click("n1", 1)
            .click("n2", 1)
            .click("n3", 1);

    assertThat(story.verdict())
        .isInstanceOfSatisfying(
            Verdict.Partitioned.class, cut -> assertThat(cut.heal()).hasSize(2));
  }

  @Test
  void aPartThatLacksNothingNeedsNoHealing() {
    var story =
        pn("n1", "n2", "n3")
            .click("n1", 1)
            .tell("n1", "n2")
            .cut("n1", "n2")
            .cut("n2", "n3")
            .cut("n1", "n3");

    assertThat(story.verdict())
        .isInstanceOfSatisfying(
            Verdict.Partitioned.class,
            cut -> assertThat(cut.heal()).containsExactly(new Link("n1", "n3")));
  }

  @Test
  void aCrashedNodeInBetweenLeavesNoLinkToHeal() {
    var links =
        Set.of(
            new Link("n1", "n2"), new Link("n2", "n1"), new Link("n2", "n3"), new Link("n3", "n2"));
    var story = Story.of(Rule.PN, links, "n1", "n2", "n3").crash("n2").click("n1", 1);

    assertThat(story.verdict())
        .isEqualTo(
            new Verdict.Partitioned(List.of(), List.of(VERDICT.text("group.lacks", "B", 1, "A"))));
    assertThat(story.verdict().text()).isEqualTo(VERDICT.text("cut.nothing_open"));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whatALogHoldsIsNotLost(Rule rule) {
    var story = Story.logged(rule, "n1", "n2", "n3").click("n2", 3).crash("n2");

    assertThat(story.verdict())
        .isEqualTo(new Verdict.HeldOnlyByCrashed(Map.of("n2", new Tally(3, 0))));
    assertThat(story.verdict().text()).isEqualTo(VERDICT.text("held", "n2: +3"));
    assertThat(story.node("n2").lost()).isEqualTo(Tally.ZERO);
  }

  @Test
  void withoutALogItIsLostFromTheCrashOn() {
    var lost = new Tally(3, 0);
    var story = pn("n1", "n2", "n3").click("n2", 3).crash("n2");

    assertThat(story.verdict()).isEqualTo(new Verdict.LostWithCrash(Map.of("n2", lost)));
    assertThat(story.node("n2").lost()).isEqualTo(lost);

    story.start("n2").cut("n2", "n1").cut("n2", "n3").click("n2", 1);

    assertThat(story.verdict()).isInstanceOf(Verdict.Partitioned.class);
    assertThat(story.node("n2").lost()).as("while something else is to be said").isEqualTo(lost);
  }

  @Test
  void lastWordsThatNeverArriveAreLostWithTheirSender() {
    var story = pn("n1", "n2").click("n2", 1);
    var lastWords = story.send("n2", "n1");

    assertThat(story.crash("n2").node("n2").lost()).isEqualTo(Tally.ZERO);
    assertThat(story.lose(lastWords).node("n2").lost()).isEqualTo(ONE_UP);
  }

  @Test
  void lastWordsOfACrashedNodeOnTheirWayStillSpread() {
    var story = pn("n1", "n2", "n3").click("n2", 1);
    var lastWords = story.send("n2", "n1");
    story.crash("n2");

    assertThat(story.verdict()).isEqualTo(new Verdict.Spreading(0, 2));

    story.deliver(lastWords).tell("n1", "n3");

    assertThat(story.verdict()).isEqualTo(new Verdict.Converged(2, BigInteger.ONE));
  }

  @Test
  void whatARemovedNodeTookWithItIsLost() {
    var story = pn("n1", "n2").click("n2", -1).remove("n2");

    assertThat(story.verdict()).isEqualTo(new Verdict.LostWithCrash(Map.of("n2", new Tally(0, 1))));
  }

  @Test
  void withoutARunningNodeNobodyAgrees() {
    assertThat(pn("n1").crash("n1").verdict()).isEqualTo(new Verdict.NoneRunning());
  }

  @Test
  void anErrorThatStoppedTheLastNodesIsNamed() {
    var story =
        pn("n1", "n2")
            .crash("n1")
            .happens(new JournalEvent.NodeFailed("n2", Detail.literal("a bug")));

    assertThat(story.verdict()).isEqualTo(new Verdict.NoneRunning(List.of("n2")));
    assertThat(story.verdict().text()).isEqualTo(VERDICT.text("nobody.stopped", "n2"));
  }

  @Test
  void whatOnlyOneNodeHoldsIsToldBeforeItIsRemoved() {
    var story = pn("n1", "n2").click("n1", 2).tell("n1", "n2").click("n1", 1);

    assertThat(story.snapshot().heldOnlyBy(Set.of("n1"))).isEqualTo(ONE_UP);
    assertThat(story.snapshot().heldOnlyBy(Set.of("n2"))).isEqualTo(Tally.ZERO);
  }

  @Test
  void whatIsGoneForGoodIsNamedBesideWhatCrashedNodesHold() {
    var story = Story.logged(Rule.PN, "n1", "n2", "n3").click("n1", 2);
    story.crash("n1").start("n1");

    story.click("n2", 3).crash("n2");

    assertThat(story.verdict())
        .isEqualTo(
            new Verdict.HeldOnlyByCrashed(
                Map.of("n2", new Tally(3, 0)), Map.of("n1", new Tally(2, 0))));
    assertThat(story.verdict().text())
        .isEqualTo(VERDICT.text("also_lost", VERDICT.text("held", "n2: +3"), "n1: +2"));
  }

  @Test
  void nodesWithoutRoomForMoreActorsAreNamedAndNeverSaidToBeSpreading() {
    var crowd = new TreeMap<ActorId, Tally>();
    for (int i = 0; i < ActorLimit.MAX_ACTORS; i++) {
      crowd.put(new ActorId("x" + i, 1), new Tally(1, 0));
    }
    var story = pn("n1", "n2").click("n1", 1);
    var address = new PeerAddress("127.0.0.1", 7002);
    story.happens(
        new JournalEvent.NodeStarted(
            "n2", address, new ActorId("n2", 9), PnCounter.of(crowd), false));

    assertThat(story.verdict()).isEqualTo(new Verdict.Full(List.of("n2")));
    assertThat(story.verdict().text()).isEqualTo(VERDICT.text("full", 1, "n2"));
  }
}
