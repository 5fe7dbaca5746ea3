package hearsay.journal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Story;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.OperationLedger;
import hearsay.journal.verdict.Verdict;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterFoldTest {
  private static final Link LINK = new Link("n1", "n2");

  private final Story story = Story.of(Rule.PN, "n1", "n2");

  private LinkSnapshot link() {
    return story.snapshot().link(LINK).orElseThrow();
  }

  @Test
  void cardsTellWhatJustHappened() {
    story.click("n1", 1);
    assertThat(story.node("n1").activity()).isEqualTo(Detail.of("card.clicked", "+"));

    story.click("n1", -2);
    assertThat(story.node("n1").activity()).isEqualTo(Detail.of("card.clicked", "−2"));

    story.applied("n1", 3);
    assertThat(story.node("n1").activity()).isEqualTo(Detail.of("card.counted", "+3"));

    story.tell("n1", "n2");
    assertThat(story.node("n2").activity()).isEqualTo(Detail.of("card.heard", "n1"));

    story.crash("n2");
    assertThat(story.node("n2").activity()).isEqualTo(Detail.of("card.crashed"));

    story.start("n2");
    assertThat(story.node("n2").activity()).isEqualTo(Detail.of("card.empty"));
  }

  @Test
  void aFrameThatTeachesNothingChangesNoCard() {
    story.click("n1", 1).tell("n1", "n2");
    var before = story.node("n2");

    story.tell("n1", "n2");

    assertThat(story.node("n2")).isEqualTo(before);
  }

  @Test
  void aFrameFliesUntilItIsDeliveredOrLost() {
    var delivered = story.send("n1", "n2");
    var lost = story.send("n1", "n2");

    assertThat(story.snapshot().flights()).containsOnlyKeys(delivered, lost);

    story.deliver(delivered).lose(lost);

    assertThat(story.snapshot().flights()).isEmpty();
    assertThat(link())
        .extracting(
            link -> link.traffic().framesSent(),
            link -> link.traffic().framesDelivered(),
            link -> link.traffic().framesLost(),
            link -> link.traffic().bytesSent(),
            link -> link.traffic().losses())
        .containsExactly(2L, 1L, 1L, 60L, Map.of(Detail.of("closed"), 1L));
  }

  @Test
  void whatWasSentIsDeliveredLostOrUnderWay() {
    var doubled = story.send("n1", "n2");
    var copy = new FrameKey(doubled.connection(), doubled.ordinal(), 1);
    story
        .happens(new JournalEvent.FrameHeld(doubled, LINK, MessageKind.STATE, 77_000_000L))
        .happens(new JournalEvent.FrameHeld(copy, LINK, MessageKind.STATE, 78_000_000L))
        .deliver(doubled)
        .lose(story.send("n1", "n2"))
        .happens(new JournalEvent.FrameUnsent(LINK, MessageKind.DIGEST, Detail.of("cut")));

    var traffic = link().traffic();

    assertThat(story.snapshot().flights()).containsOnlyKeys(copy);
    assertThat(traffic.framesSent())
        .isEqualTo(3)
        .isEqualTo(traffic.framesDelivered() + traffic.framesLost() + 1);
  }

  @Test
  void aFlightIsDueAfterAHopUntilTheReceiverKnowsBetter() {
    story.happens(new JournalEvent.PaceChanged(1_200_000_000L, 1.0 / 30));
    var frame = story.send("n1", "n2");
    var flight = story.snapshot().flights().get(frame);

    assertThat(flight.dueNanos() - flight.sentAtNanos()).isEqualTo(40_000_000L);

    story.happens(new JournalEvent.FrameHeld(frame, LINK, MessageKind.STATE, 77_000_000L));

    assertThat(story.snapshot().flights().get(frame).dueNanos()).isEqualTo(77_000_000L);
  }

  @Test
  void aFrameToAForeignNodeIsForgottenSomeTimeAfterItWasDue() {
    var frame = story.send("n1", "n9");
    var flight = story.snapshot().flights().get(frame);

    assertThat(flight.isExternal()).isTrue();

    // The journal's clock ticks a millisecond with each entry.
    for (int i = 0; i < 1_200; i++) {
      story.happens(new JournalEvent.Warned("", Detail.literal("time passes")));
    }

    assertThat(story.snapshot().flights()).isEmpty();
  }

  @Test
  void aFrameThatNeverLeftIsNeitherSentNorLost() {
    story.happens(new JournalEvent.FrameUnsent(LINK, MessageKind.DIGEST, Detail.of("cut")));

    assertThat(link().traffic())
        .extracting(
            LinkSnapshot.Traffic::framesSent,
            LinkSnapshot.Traffic::framesLost,
            LinkSnapshot.Traffic::framesUnsent)
        .containsExactly(0L, 0L, 1L);
    assertThat(story.snapshot().flights()).isEmpty();
  }

  @Test
  void aSocketIsOpenUntilEitherEndClosesIt() {
    story
        .happens(new JournalEvent.SocketOpened(LINK, 5, 4_000))
        .happens(new JournalEvent.SocketOpened(LINK, 5, 4_000))
        .happens(new JournalEvent.SocketOpened(LINK, 6, 4_001));
    assertThat(link().openSockets()).isEqualTo(2);

    story
        .happens(new JournalEvent.SocketClosed(LINK, 5, Detail.literal("reset")))
        .happens(new JournalEvent.SocketClosed(LINK, 5, Detail.literal("EOF")));
    assertThat(link().openSockets()).isEqualTo(1);
  }

  @Test
  void roundsAndPeersAreKept() {
    story
        .happens(new JournalEvent.RoundStarted("n1", List.of("n2"), 500))
        .happens(new JournalEvent.RoundRescheduled("n1", 300))
        .happens(
            new JournalEvent.PeerChanged(
                "n1", "n2", PeerState.SUSPECT, Detail.literal("dial failed")));

    var node = story.node("n1");

    assertThat(node.lastRoundAtNanos()).isEqualTo(story.snapshot().atNanos() - 2_000_000L);
    assertThat(node.nextRoundAtNanos()).isEqualTo(300);
    assertThat(node.peers()).containsEntry("n2", PeerState.SUSPECT);
  }

  @Test
  void pauseAndPaceAreKept() {
    story
        .happens(new JournalEvent.Paused())
        .happens(new JournalEvent.PaceChanged(5_000_000_000L, 0.008));

    assertThat(story.snapshot().isPaused()).isTrue();
    assertThat(story.snapshot().clockRate()).isEqualTo(0.008);

    story.happens(new JournalEvent.Resumed());

    assertThat(story.snapshot().isPaused()).isFalse();
  }

  @Test
  void aFreshClusterForgetsTheOneBefore() {
    story.click("n1", 1).cut("n1", "n2");
    story.happens(new JournalEvent.ClusterStarted(Rule.VERSIONED, "ring", 0, 2, false));

    var snapshot = story.snapshot();

    assertThat(snapshot.nodes()).isEmpty();
    assertThat(snapshot.links()).isEmpty();
    assertThat(snapshot.groups()).isEmpty();
    assertThat(snapshot.operations()).isEqualTo(OperationLedger.EMPTY);
    assertThat(snapshot.rule()).isEqualTo(Rule.VERSIONED);
  }

  @Test
  void removingTheLastNodeLeavesNoGroup() {
    assertThat(story.remove("n1").remove("n2").snapshot().groups()).isEmpty();
  }

  @Test
  void eventsOfUnknownNodesAndLinksChangeNothing() {
    var before = story.snapshot();
    var stray = new Link("n1", "n7");

    story
        .happens(new JournalEvent.NodeCrashed("n7"))
        .happens(new JournalEvent.RoundRescheduled("n7", 1))
        .happens(new JournalEvent.SocketOpened(stray, 1, 1))
        .sever("n1", "n7");

    assertThat(story.snapshot().nodes()).isEqualTo(before.nodes());
    assertThat(story.snapshot().links()).isEqualTo(before.links());
  }

  @Test
  void aForeignNodeShowsWhatItToldAndIsNotJudged() {
    var foreign = "127.0.0.1:9000";
    var actor = new ActorId("stranger", 1);
    var state = PnCounter.of(actor, new Tally(4, 0));
    story.happens(
        new JournalEvent.NodeStarted(
            foreign, new PeerAddress("127.0.0.1", 9000), actor, PnCounter.empty(), true));
    story.send(foreign, "n1", new Message.Delta(state));

    assertThat(story.node(foreign).state()).isEqualTo(state);
    assertThat(story.verdict()).isEqualTo(new Verdict.Converged(2, BigInteger.ZERO));
    assertThat(story.snapshot().groups()).hasSize(1);

    var summary = new StateDigest(actor, BigInteger.TEN, BigInteger.TEN, new StateHash(1, 2));
    story.send(foreign, "n1", new Message.Digest(summary));

    assertThat(story.node(foreign).reported()).isEqualTo(summary);
  }

  @Test
  void aNodeThatGoesOnAsAnotherActorKeepsWhatItAcknowledged() {
    story.click("n1", 3);
    var before = story.node("n1").actor();
    var after = new ActorId("n1", 99);
    story.happens(
        new JournalEvent.ActorRenewed(
            "n1", before, after, Detail.literal("a copy of n1 exists"), new Tally(2, 0)));

    assertThat(story.snapshot().operations().acknowledged())
        .containsEntry(after, new Tally(2, 0))
        .containsEntry(before, new Tally(1, 0));
    assertThat(story.node("n1").actor()).isEqualTo(after);
  }

  @Test
  void aNodeThatStartsWithItsHistoryBringsItsOperations() {
    var actor = new ActorId("n3", 7);
    var state = PnCounter.of(actor, new Tally(2, 1));
    story.happens(
        new JournalEvent.NodeStarted(
            "n3", new PeerAddress("127.0.0.1", 7003), actor, state, false));

    assertThat(story.snapshot().operations().value()).isEqualTo(BigInteger.ONE);
  }

  @Test
  void aStateRefusedUnderPartZeroIsToldOnTheCard() {
    var part0 = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1);
    var before = part0.node("n1").state();
    part0.happens(
        new JournalEvent.FrameDelivered(
            new FrameKey(1, 1, 0),
            LINK.reversed(),
            MessageKind.PUSH,
            Reception.REFUSED,
            Detail.literal("v0 is not above v1"),
            before,
            before));

    assertThat(part0.node("n1").activity()).isEqualTo(Detail.of("card.refused.state", "n2"));
  }

  @Test
  void clicksOnAnOldCopyOfALogAreLostOnceNobodyKnowsHigherTotals() {
    var story = Story.logged(Rule.PN, "n1", "n2").click("n1", 1);
    var backup = story.node("n1").state();
    story.click("n1", 2).tell("n1", "n2").crash("n1").recover("n1", backup.asCounter());

    assertThat(story.click("n1", 1).node("n1").lost()).isEqualTo(Tally.ZERO);
    assertThat(story.click("n1", 1).node("n1").lost()).isEqualTo(new Tally(2, 0));
  }
}
