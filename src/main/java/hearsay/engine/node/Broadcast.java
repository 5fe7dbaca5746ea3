package hearsay.engine.node;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.PeerTable;
import hearsay.engine.protocol.Message;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Best-effort push of deltas to reachable peers. [BroadcastTree] selects the recipients and
/// [Coalescer] batches the sends. Anti-entropy repairs any loss.
final class Broadcast {
  private static final Message.Delta NOTHING = new Message.Delta(PnCounter.empty());

  private final PeerTable peers;
  private final PeerView view;
  private final Outbox outbox;
  private final BroadcastTree tree;
  private final Coalescer coalescer = new Coalescer();

  Broadcast(PeerTable peers, PeerView view, Outbox outbox, int fanout) {
    this.peers = peers;
    this.view = view;
    this.outbox = outbox;
    this.tree = new BroadcastTree(view, fanout);
  }

  /// Queues each replica's entry for this node's children in that replica's broadcast tree.
  ///
  /// @param source the peer that sent the update, which is skipped; null for a local update
  void spread(List<ActorId> actors, @Nullable Peer source, long nowNanos) {
    tree.begin(actors, nowNanos);
    for (var actor : actors) {
      for (var peer : tree.eager(actor)) {
        if (peer != source) {
          coalescer.add(peer, actor, nowNanos);
        }
      }
    }
  }

  /// Records that `peer` was the first to deliver these replicas' updates. Must not be called for
  /// an anti-entropy message, because its sender does not necessarily push deltas to this node.
  void onFirstDelivery(List<ActorId> actors, Peer peer, long nowNanos) {
    actors.forEach(actor -> tree.onFirstDelivery(actor, peer, nowNanos));
  }

  /// Cancels the queued updates that the peer already has, according to the `entries` it sent.
  void cancelCovered(PnCounter entries, PnCounter state, Peer peer) {
    if (coalescer.isWaiting(peer)) {
      entries.actorsWhere(state, Tally::covers).forEach(actor -> coalescer.drop(peer, actor));
    }
  }

  /// Sends the deltas whose batching delay has ended, reading their totals from `state`.
  void flush(PnCounter state, long nowNanos) {
    coalescer.flush(nowNanos, new DeltaSender(state));
  }

  /// Returns when the next [#flush] is due, or [Long#MAX_VALUE] if nothing is pending.
  long nextDueNanos() {
    return coalescer.nextDueNanos();
  }

  /// Asks a peer that sent duplicate updates to stop pushing them. This node keeps pushing updates
  /// to the peer, which may have no other source. Only peers in the peer table are asked to stop.
  ///
  /// @param own this node's replica ID; received updates with this ID are always duplicates
  void onDuplicates(List<ActorId> actors, ActorId own, Peer peer, long nowNanos) {
    if (peers.find(peer.address()) != peer) {
      return;
    }
    var redundant =
        actors.stream()
            .filter(actor -> actor.equals(own) || tree.onDuplicate(actor, peer, nowNanos))
            .toList();
    if (!redundant.isEmpty()) {
      outbox.send(peer.address(), new Message.Prune(redundant));
    }
  }

  void prune(List<ActorId> actors, Peer peer) {
    publishTreeChange(
        peer, actors.stream().filter(actor -> tree.prune(actor, peer)).toList(), false);
  }

  void graft(List<ActorId> actors, Peer peer) {
    publishTreeChange(
        peer, actors.stream().filter(actor -> tree.graft(actor, peer)).toList(), true);
  }

  /// Asks the peer to push the given replicas' updates to this node.
  void sendGraft(List<ActorId> actors, Peer peer) {
    actors.forEach(actor -> tree.cancelPrune(actor, peer));
    outbox.send(peer.address(), new Message.Graft(actors));
  }

  void peerUp(Peer peer) {
    publishTreeChange(peer, tree.join(peer), true);
  }

  void peerUnreachable(Peer peer) {
    coalescer.dropAll(peer);
    publishTreeChange(peer, tree.leave(peer), false);
  }

  /// Replaces an unresponsive parent in the broadcast trees, so that updates bypass a cut link
  /// before the next anti-entropy round. To avoid cycles, a child is never chosen as the parent.
  void peerSilent(Peer silent) {
    var orphans = tree.orphan(silent);
    int asked = orphans.isEmpty() ? 0 : PeerTable.MAX_PEERS;
    var members = view.members();
    for (var other : peers.sample(asked, peer -> peer.isActive() && members.contains(peer))) {
      var byIsChild =
          orphans.stream()
              .collect(Collectors.partitioningBy(actor -> tree.eager(actor).contains(other)));
      var actors = byIsChild.getOrDefault(false, List.of());
      if (!actors.isEmpty()) {
        sendGraft(actors, other);
      }
      orphans = byIsChild.getOrDefault(true, List.of());
    }
  }

  private void publishTreeChange(Peer peer, List<ActorId> actors, boolean isEager) {
    if (!actors.isEmpty()) {
      outbox.publish(new NodeObservation.TreeChanged(peer.address(), actors, isEager));
    }
  }

  /// A sender that reuses a delta when consecutive recipients need the same counter entries.
  private final class DeltaSender implements BiConsumer<Peer, List<ActorId>> {
    private final PnCounter state;
    private List<ActorId> lastActors = List.of();
    private Message.Delta lastDelta = NOTHING;

    DeltaSender(PnCounter state) {
      this.state = state;
    }

    @Override
    public void accept(Peer peer, List<ActorId> actors) {
      if (!actors.equals(lastActors)) {
        lastActors = actors;
        lastDelta = new Message.Delta(state.only(actors));
      }
      outbox.send(peer.address(), lastDelta);
    }
  }
}
