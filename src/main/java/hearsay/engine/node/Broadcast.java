package hearsay.engine.node;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.PeerTable;
import hearsay.engine.protocol.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BiConsumer;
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

  /// Starts pushing the replicas' updates to the peer, and returns those for which that is new.
  List<ActorId> graft(List<ActorId> actors, Peer peer) {
    var linked = actors.stream().filter(actor -> tree.graft(actor, peer)).toList();
    publishTreeChange(peer, linked, true);
    return linked;
  }

  /// Grants a peer's graft, like [#graft]. A parent that asks its own child has lost its source, so
  /// this node looks for another. In a ring, that reverses the links behind a cut.
  List<ActorId> onGraft(List<ActorId> actors, Peer peer) {
    var linked = graft(actors, peer);
    findParents(actors.stream().filter(actor -> tree.orphan(actor, peer)).toList(), peer);
    return linked;
  }

  /// Asks the peer to push the given replicas' updates to this node.
  void sendGraft(List<ActorId> actors, Peer peer) {
    actors.forEach(actor -> tree.onGraftSent(actor, peer));
    outbox.send(peer.address(), new Message.Graft(actors));
  }

  void peerUp(Peer peer) {
    publishTreeChange(peer, tree.join(peer), true);
  }

  void peerUnreachable(Peer peer) {
    coalescer.dropAll(peer);
    publishTreeChange(peer, tree.leave(peer), false);
  }

  /// Replaces the peer wherever it is this node's parent, so that updates bypass a cut link or a
  /// crashed node before the next anti-entropy round.
  void replaceParent(Peer lost) {
    findParents(tree.orphan(lost), lost);
  }

  /// Sends one graft for each tree, to a member of the view. A child gets its updates from this
  /// node, so it is asked only if there is nobody else.
  private void findParents(List<ActorId> orphans, Peer lost) {
    if (orphans.isEmpty()) {
      return;
    }
    var members = view.members();
    var candidates =
        peers.sample(
            PeerTable.MAX_PEERS, peer -> peer != lost && peer.isActive() && members.contains(peer));
    if (candidates.isEmpty()) {
      return;
    }
    var byParent = new LinkedHashMap<Peer, List<ActorId>>();
    for (var actor : orphans) {
      var children = tree.eager(actor);
      var parent =
          candidates.stream()
              .filter(peer -> !children.contains(peer))
              .findFirst()
              .orElse(candidates.getFirst());
      byParent.computeIfAbsent(parent, _ -> new ArrayList<>()).add(actor);
    }
    byParent.forEach((parent, actors) -> sendGraft(actors, parent));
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
