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
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.OperationSet;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// What foreign nodes do to the picture and to the verdict.
class ForeignVerdictTest {
  private static final String STRANGER = "127.0.0.1:9001";
  private static final ActorId VISITOR = new ActorId("visitor", 1);
  private static final Link OUT = new Link("n1", STRANGER);

  private static Story with(Rule rule) {
    return Story.of(rule, "n1", "n2")
        .happens(
            new JournalEvent.NodeStarted(
                STRANGER, PeerAddress.parse(STRANGER), VISITOR, RecoveredState.empty(rule), true));
  }

  private static Message push(int version, long counter) {
    return new Message.Push(new VersionedCounter(version, counter));
  }

  private static Message digest(CounterState state) {
    return new Message.Digest(StateDigest.of(VISITOR, state));
  }

  private static PnCounter counted(long increments) {
    return PnCounter.of(VISITOR, new Tally(increments, 0));
  }

  private static BigInteger number(long value) {
    return BigInteger.valueOf(value);
  }

  @Test
  void anHonestForeignNodeThatCountsIsNotAccused() {
    var story = with(Rule.VERSIONED).click("n1", 1).tell("n1", "n2");
    story.send("n2", STRANGER);
    var heard = push(3, 3);
    story.deliver(story.send(STRANGER, "n1", heard)).deliver(story.send(STRANGER, "n2", heard));

    assertThat(story.verdict()).isEqualTo(new Verdict.AgreeWithExternal(number(3), number(1)));
    assertThat(story.verdict().text()).isEqualTo(VERDICT.text("foreign", 3));
    assertThat(story.node("n1").lost()).as("it went on from what it heard").isEqualTo(Tally.ZERO);

    story.click("n2", 1).tell("n2", "n1");

    assertThat(story.verdict()).isEqualTo(new Verdict.AgreeWithExternal(number(4), number(2)));

    story.happens(new JournalEvent.NodeFailed("n2", Detail.literal("a bug")));

    assertThat(story.verdict())
        .isEqualTo(new Verdict.AgreeWithExternal(number(4), number(2), List.of("n2")));
    assertThat(story.verdict().text()).startsWith(VERDICT.text("foreign.stopped", 4, "n2"));
  }

  @Test
  void aForeignNodeKeepsItsNameUnlessOneOfOursIsCalledThat() {
    var teacher = new ActorId("n1", 7);
    var says = new Message.Digest(StateDigest.of(teacher, PnCounter.empty()));
    var story = with(Rule.PN);

    story.deliver(story.send(STRANGER, "n2", says));

    assertThat(story.snapshot().displayName(STRANGER)).isEqualTo(STRANGER);

    var ada = new ActorId("Ada", 1);
    story.happens(
        new JournalEvent.ActorRenewed(
            "n1", story.node("n1").actor(), ada, Detail.literal("joined"), null));

    assertThat(story.snapshot().displayName("n1")).isEqualTo("Ada");
    assertThat(story.snapshot().displayName(STRANGER)).isEqualTo("n1");
  }

  @Test
  void aForeignNodeIsCalledAsItSaysAndGoneWithItsLastSocket() {
    var story =
        with(Rule.PN)
            .happens(new JournalEvent.LinkFaultsChanged(OUT, LinkFaults.NONE))
            .happens(new JournalEvent.SocketOpened(OUT, 1, 7000));

    assertThat(story.snapshot().displayName(STRANGER)).isEqualTo(STRANGER);

    story.deliver(story.send(STRANGER, "n1", digest(PnCounter.empty())));

    assertThat(story.snapshot().displayName(STRANGER)).isEqualTo("visitor");
    assertThat(Explanation.countAgreeingExternal(story.snapshot())).isEqualTo(1);
    assertThat(story.snapshot().isGone(story.node(STRANGER))).isFalse();

    story.happens(new JournalEvent.SocketClosed(OUT, 1, Detail.literal("reset")));

    assertThat(story.snapshot().isGone(story.node(STRANGER))).isTrue();
    assertThat(Explanation.countAgreeingExternal(story.snapshot())).isZero();
  }

  @Test
  void whoNeverSpokeOrIsCutOffOrKeepsASocketIsNotGone() {
    var story = with(Rule.PN).heal("n1", STRANGER).heal(STRANGER, "n1");
    assertThat(isGone(story)).as("never spoke").isFalse();

    story.deliver(story.send(STRANGER, "n1", digest(PnCounter.empty())));
    story.happens(new JournalEvent.SocketOpened(OUT, 1, 7000));
    assertThat(isGone(story)).as("keeps one of two").isFalse();

    story
        .happens(new JournalEvent.SocketClosed(OUT, 1, Detail.literal("severed")))
        .cut("n1", STRANGER);
    assertThat(isGone(story)).as("is cut off").isFalse();

    assertThat(isGone(story.heal("n1", STRANGER).heal(STRANGER, "n1"))).isTrue();
  }

  @Test
  void whoLosesItsLastSocketToItsOwnSideOfAPartitionIsGone() {
    var story = with(Rule.PN).heal("n1", STRANGER).heal(STRANGER, "n1");
    story.heal("n2", STRANGER).heal(STRANGER, "n2");
    story.deliver(story.send(STRANGER, "n1", digest(PnCounter.empty())));

    assertThat(isGone(story.cut("n1", STRANGER))).as("never spoke to n2").isFalse();
    story.heal("n1", STRANGER).heal(STRANGER, "n1");
    assertThat(isGone(story.cut("n2", STRANGER))).isTrue();
  }

  private static boolean isGone(Story story) {
    return story.snapshot().isGone(story.node(STRANGER));
  }

  @Test
  void whatAForeignNodeKeptIsNotLost() {
    var story = with(Rule.PN).click("n2", 1);
    var kept = new Message.State((PnCounter) story.node("n2").state());

    story.crash("n2");

    assertThat(story.node("n2").lost()).isEqualTo(new Tally(1, 0));

    story.deliver(story.send(STRANGER, "n1", kept));

    assertThat(story.node("n2").lost()).isEqualTo(Tally.ZERO);
  }

  @Test
  void aForeignNodeThatComesAndGoesRegroupsNobody() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3").cut("n1", "n3").cut("n2", "n3");
    var before = story.snapshot().reachability();

    story.happens(
        new JournalEvent.NodeStarted(
            STRANGER, PeerAddress.parse(STRANGER), VISITOR, PnCounter.empty(), true));
    story.happens(new JournalEvent.LinkFaultsChanged(OUT, LinkFaults.NONE));
    story.happens(new JournalEvent.NodeRemoved(STRANGER));

    assertThat(story.snapshot().reachability()).isSameAs(before);
  }

  @Test
  void aForeignNodeThatOnlyPassesOnIsAsGoodAsOneOfOurs() {
    var story = with(Rule.VERSIONED).click("n1", 2);
    story.send("n1", STRANGER);

    story.deliver(story.send(STRANGER, "n2", push(2, 2)));

    assertThat(story.verdict()).isEqualTo(new Verdict.Converged(2, number(2)));
    assertThat(story.snapshot().operations().lineages().heldBy("n2"))
        .isEqualTo(OperationSet.range(0, 2));
  }

  @Test
  void ourOwnCollisionIsWrongWhoeverPassedItOn() {
    var story = with(Rule.VERSIONED).click("n1", 1).click("n2", 2);
    story.send("n2", STRANGER);

    story.deliver(story.send(STRANGER, "n1", push(2, 2)));

    assertThat(story.verdict())
        .isEqualTo(new Verdict.AgreeButWrong(number(2), number(3), Map.of("n1", new Tally(1, 0))));
  }

  @Test
  void underPnWhatForeignNodesCountedIsPartOfTheTotal() {
    var story = with(Rule.PN).click("n1", 1);
    var delta = new Message.State(counted(4));
    story.deliver(story.send(STRANGER, "n1", delta)).tell("n1", "n2");

    assertThat(story.verdict()).isEqualTo(new Verdict.Converged(2, number(5)));
  }

  @Test
  void aForeignNodeThatSaysSomethingElseIsNamedAndNobodyElseIsBlamed() {
    var story = with(Rule.PN).click("n1", 7).tell("n1", "n2");
    assertThat(Explanation.disagreementText(story.snapshot())).isEmpty();

    story.send(STRANGER, "n1", digest(counted(5)));

    assertThat(story.verdict()).isEqualTo(new Verdict.Converged(2, number(7)));
    assertThat(Explanation.disagreementText(story.snapshot()))
        .isEqualTo(VERDICT.text("says", "visitor", 5));

    story.send(STRANGER, "n1", digest(story.node("n1").state().asCounter()));
    assertThat(Explanation.disagreementText(story.snapshot())).isEmpty();

    story.click("n1", 1);
    assertThat(Explanation.of(story.snapshot()).disagreements()).as("n1 and n2 differ").isEmpty();
  }

  @Test
  void underPart0TooAForeignNodeThatDiffersIsNamed() {
    var story = with(Rule.VERSIONED).click("n1", 2).tell("n1", "n2");
    assertThat(Explanation.disagreementText(story.snapshot())).isEmpty();

    story.send(STRANGER, "n1", push(1, 1));

    assertThat(Explanation.disagreementText(story.snapshot()))
        .isEqualTo(VERDICT.text("says", "127.0.0.1:9001", 1));
  }

  @Test
  void aForeignCardShowsTheDigestUntilAFrameGoesBeyondIt() {
    var story = with(Rule.PN);
    assertThat(story.node(STRANGER).hasKnownValue()).isFalse();
    story.send(STRANGER, "n1", new Message.Delta(counted(2)));
    assertThat(story.node(STRANGER).shownValue()).isEqualTo(2);

    var whole = counted(3).merge(PnCounter.of(new ActorId("n1", 1), new Tally(4, 1)));
    story.send(STRANGER, "n1", digest(whole));

    assertThat(story.node(STRANGER).hasKnownValue()).isTrue();
    assertThat(story.node(STRANGER).shownValue()).isEqualTo(6);
    assertThat(story.node(STRANGER).shownVersion()).isEqualTo(8);
    assertThat(story.node(STRANGER).shownHash()).isEqualTo(whole.hash());

    story.send(STRANGER, "n1", new Message.Delta(counted(9)));
    assertThat(story.node(STRANGER).shownVersion()).isEqualTo(9);
  }

  @Test
  void aForeignNodeThatBeganAnewShowsWhatItSaysNow() {
    var story = with(Rule.PN);
    story.send(STRANGER, "n1", new Message.Delta(counted(9)));
    story.send(STRANGER, "n1", digest(counted(9)));

    story.send(STRANGER, "n1", digest(counted(1)));

    assertThat(story.node(STRANGER).shownValue()).isEqualTo(1);
  }

  @Test
  void itsLinksAppearWithTheirFirstFaultsAndOutliveTheTopology() {
    var story = with(Rule.PN);
    story.happens(new JournalEvent.LinkFaultsChanged(OUT, LinkFaults.NONE));
    story.happens(new JournalEvent.SocketOpened(OUT, 9, 4_000));
    story.happens(new JournalEvent.TopologyChanged("line", Set.of(new Link("n1", "n2"))));

    assertThat(story.snapshot().links()).containsOnlyKeys(OUT, new Link("n1", "n2"));
    assertThat(story.snapshot().links().get(OUT).openSockets()).isEqualTo(1);
    assertThat(story.snapshot().groups()).hasSize(2);

    story.happens(new JournalEvent.NodeRemoved(STRANGER));
    story.happens(new JournalEvent.LinkFaultsChanged(OUT, LinkFaults.SEVERED));

    assertThat(story.snapshot().links()).containsOnlyKeys(new Link("n1", "n2"));
  }

  @Test
  void whoIsCutOffIsNotSaidToAgree() {
    var story = with(Rule.PN).heal("n1", STRANGER).heal(STRANGER, "n1");
    story.happens(new JournalEvent.SocketOpened(OUT, 1, 7000));
    story.deliver(story.send(STRANGER, "n1", digest(PnCounter.empty())));
    assertThat(Explanation.disagreementText(story.snapshot())).isEmpty();

    story.cut("n1", STRANGER);

    assertThat(Explanation.countAgreeingExternal(story.snapshot())).isZero();
    assertThat(Explanation.disagreementText(story.snapshot()))
        .isEqualTo(VERDICT.text("unheard", "visitor", 1));
  }
}
