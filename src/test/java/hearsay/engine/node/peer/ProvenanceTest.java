package hearsay.engine.node.peer;

import static hearsay.engine.node.Nodes.INTERVAL;
import static hearsay.engine.node.Nodes.address;
import static hearsay.engine.node.Nodes.node;
import static hearsay.engine.node.Nodes.sends;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeCore;
import hearsay.engine.node.Nodes;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// How a node came to know its peers, and what that means for them.
class ProvenanceTest {
  private final NodeCore core = node(Rule.PN, 1);

  @Test
  void theFirmestReasonToKnowAPeerCounts() {
    core.step(new Event.PeersLearned(List.of(address(2))), 0);
    speaks(5, 0);
    speaks(6, 0);
    core.step(new Event.PeersListed(List.of(address(2), address(3), address(4), address(5))), 0);
    speaks(3, 0);
    core.step(new Event.PeersListed(List.of(address(4))), 0);

    assertThat(provenances())
        .isEqualTo(
            Map.of(
                address(2), Provenance.CONFIGURED,
                address(3), Provenance.UNLISTED,
                address(4), Provenance.LISTED,
                address(5), Provenance.UNLISTED,
                address(6), Provenance.CLAIMED));
  }

  @Test
  void whoWasOnlyClaimedAndIsGoneLeavesAfterAWhileAndComesBackBySpeaking() {
    speaks(5, 0);
    core.step(new Event.PeerUnreachable(address(5), "refused"), 0);
    boolean isShownAsGone = core.peers().getFirst().state() == PeerState.GONE;

    while (core.nextWakeNanos() != Long.MAX_VALUE) {
      long wakeNanos = core.nextWakeNanos();
      assertThat(wakeNanos).isLessThan(2 * PeerTable.CLAIMED_INTERVALS * INTERVAL);
      assertThat(sends(core.step(new Event.Tick(), wakeNanos))).isEmpty();
    }

    assertThat(isShownAsGone).isTrue();
    assertThat(core.peers()).isEmpty();
    speaks(5, 1_000 * INTERVAL);
    assertThat(provenances()).containsOnlyKeys(address(5));
  }

  @Test
  void whoOnlyStoodOnAListLeavesWithIt() {
    core.step(new Event.PeersListed(List.of(address(2), address(3))), 0);
    core.step(new Event.PeerUnreachable(address(3), "refused"), 0);
    core.step(new Event.PeersListed(List.of()), 0);

    assertThat(core.peers()).isEmpty();
  }

  /// More than a table has places, before anybody else is known, and twice, as if the first had
  /// lapsed.
  @Test
  @Tag("long")
  void strangersOnAListKeepNobodyOutOfTheTableOrTheNews() {
    core.step(new Event.PeersListed(strangers(1_000)), 0);
    core.step(new Event.PeersLearned(List.of(address(2))), 0);
    speaks(5, 0);
    core.step(new Event.PeersListed(strangers(10_000)), 0);
    speaks(6, 0);

    var effects = core.step(new Event.Operate(1, 0), 0);

    assertThat(core.peers()).hasSize(PeerTable.MAX_LISTED + 3);
    assertThat(Nodes.sentTo(address(2), effects)).isNotEmpty();
    assertThat(Nodes.sentTo(address(5), effects)).isNotEmpty();
    assertThat(Nodes.sentTo(address(6), effects)).isNotEmpty();
  }

  @Test
  void strangersThatStoodOnListsAndSpokeLeaveRoomForWhoComes() {
    for (int first = 1_000; first <= 11_000; first += 5_000) {
      core.step(new Event.PeersListed(strangers(first)), 0);
      core.peers().forEach(peer -> speaks(peer.address(), 0));
    }
    core.step(new Event.PeersListed(List.of()), 0);

    speaks(5, 0);

    assertThat(core.peers()).hasSize(PeerTable.MAX_LISTED + 1);
    assertThat(provenances()).containsEntry(address(5), Provenance.CLAIMED);
  }

  private static List<PeerAddress> strangers(int first) {
    return IntStream.range(first, first + 5_000).mapToObj(Nodes::address).toList();
  }

  /// Once to be asked, and once to answer.
  private void speaks(int peer, long nowNanos) {
    speaks(address(peer), nowNanos);
  }

  private void speaks(PeerAddress peer, long nowNanos) {
    var frame = new Event.FrameReceived(peer, new Message.Graft(List.of()));
    core.step(frame, nowNanos);
    core.step(frame, nowNanos);
  }

  private Map<PeerAddress, Provenance> provenances() {
    var provenances = new TreeMap<PeerAddress, Provenance>();
    core.peers().forEach(peer -> provenances.put(peer.address(), peer.provenance()));
    return provenances;
  }
}
