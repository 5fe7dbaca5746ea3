package hearsay.engine.node;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.protocol.Message;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Pushes deltas along one broadcast tree per replica ID, over the links of the [Overlay]. If no
/// message is lost, an update reaches every node that these links connect to its author.
///
/// The trees are pruned as in Plumtree (Leitão, Pereira, Rodrigues: Epidemic Broadcast Trees, 2007,
/// section 3). There is no lazy push; a tree that changes falls back to flooding instead:
///
/// 1. An *orphan*, a node without a parent, adopts the first neighbour that pushes it a new update,
///    and forwards that update to all the others.
/// 2. A node with a parent prunes every other neighbour that sends it a duplicate.
/// 3. A node that gives up its parent grafts all its other neighbours. Its children then give up
///    theirs, and every neighbour that had been pruned sends its entry and pushes again.
/// 4. A connection that ends counts as a graft of all trees.
///
/// An orphan follows each delta with a graft, so nobody keeps it as a parent. Once the grafts have
/// arrived, each chain of parents thus ends at the author, and no link to an orphan is pruned.
///
/// In a burst of new replica IDs ([NewActorBurstDetector]), flooding would mostly send duplicates,
/// and pruning would shape the trees by momentary queue lengths. New trees then start with only
/// `fanout` links and keep their shape, and anti-entropy serves the nodes that they miss.
final class Broadcast {
  /// A node with more trees than this gives them all up, and builds them again on demand.
  static final int MAX_TREES = 4_096;

  private final Overlay overlay;
  private final Outbox outbox;
  private final Incarnation self;
  private final BroadcastTree tree = new BroadcastTree();
  private final NewActorBurstDetector burst = new NewActorBurstDetector();
  private final Coalescer deltas = new Coalescer();

  /// A partition breaks many trees at once, whose grafts would otherwise multiply at every hop.
  private final Coalescer grafts = new Coalescer();

  Broadcast(Overlay overlay, Outbox outbox, Incarnation self) {
    this.overlay = overlay;
    this.outbox = outbox;
    this.self = self;
  }

  void onOwnUpdate(long nowNanos) {
    var own = List.of(self.actor());
    begin(own, nowNanos);
    forward(own, null, nowNanos);
  }

  /// Handles a delta that had newer entries for `news`, and nothing new for `duplicates`.
  void onDelta(List<ActorId> news, List<ActorId> duplicates, Peer from, long nowNanos) {
    if (!overlay.accept(from)) {
      onRepair(news, from, nowNanos);
      return;
    }
    begin(news, nowNanos);
    var _ = tree.setAwaited(news, false);
    var awaited = tree.setAwaited(duplicates, false);
    var first = new ArrayList<>(news);
    first.addAll(filter(awaited, this::isOrphan));
    boolean isCalm = !burst.isActive(nowNanos);
    if (isCalm) { // a new link may have made a shorter path
      leaveParents(
          filter(news, it -> hasOtherParent(it, from) && !tree.isSlower(it, from)), nowNanos);
    }
    var adopted = tree.adopt(filter(first, this::isOrphan), from);
    if (isCalm && !adopted.isEmpty()) {
      overlay.neighbours().forEach(peer -> setPruned(adopted, peer, false));
    }
    forward(first, from, nowNanos);
    var redundant = filter(duplicates, it -> it.equals(self.actor()) || hasOtherParent(it, from));
    redundant.removeAll(new HashSet<>(awaited));
    tree.setSlower(redundant, from, true);
    if (isCalm && !redundant.isEmpty()) {
      outbox.send(from.address(), new Message.Prune(redundant));
    }
  }

  /// Forwards entries that have come by another way than the trees. In case a lost message has
  /// broken a tree, their sender is grafted, and stays unless the parent's delta comes first.
  void onRepair(List<ActorId> news, Peer from, long nowNanos) {
    begin(news, nowNanos);
    if (overlay.neighbours().contains(from)) {
      tree.setSlower(news, from, false);
      var _ = tree.setAwaited(filter(news, it -> hasOtherParent(it, from)), true);
      news.forEach(actor -> grafts.add(from, actor, nowNanos));
    }
    forward(news, from, nowNanos);
  }

  /// Forwards entries that a quorum request has brought ahead of their deltas. An orphan waits for
  /// the delta, because it would otherwise never get a new update from which to choose a parent.
  void onQuorumNews(List<ActorId> news, Peer from, long nowNanos) {
    begin(news, nowNanos);
    var _ = tree.setAwaited(filter(news, this::isOrphan), true);
    forward(filter(news, it -> !isOrphan(it)), from, nowNanos);
  }

  void onPrune(List<ActorId> actors, Peer from) {
    if (overlay.neighbours().contains(from)) {
      setPruned(actors, from, true);
    }
  }

  /// Resumes pushing to the peer, and sends it the entries that it may have missed. A
  /// self-announced peer gets none, because its address may be spoofed.
  void onGraft(List<ActorId> actors, Peer from, long nowNanos) {
    if (overlay.accept(from)) {
      var resumed = resume(actors, from, nowNanos);
      if (from.isKnown()) {
        resumed.forEach(actor -> deltas.add(from, actor, nowNanos));
      }
    }
  }

  /// Forgets what the peer has asked for and promised, because it may have lost its state or be
  /// unable to send a graft.
  void incomingEnded(Peer peer, long nowNanos) {
    if (overlay.neighbours().contains(peer)) {
      var _ = resume(tree.actors(), peer, nowNanos);
    } else {
      peerSilent(peer, nowNanos);
    }
    overlay.incomingEnded(peer);
  }

  private List<ActorId> resume(List<ActorId> actors, Peer peer, long nowNanos) {
    leaveParents(filter(actors, it -> tree.parent(it) == peer), nowNanos);
    tree.setSlower(actors, peer, false);
    return setPruned(actors, peer, false);
  }

  /// Forgets the peer's prunes, because it may have restarted.
  void peerUp(Peer peer) {
    if (overlay.neighbours().contains(peer)) {
      setPruned(tree.actors(), peer, false);
    }
    overlay.peersChanged();
  }

  /// Adds new neighbours to all trees, and removes the lost ones.
  void updateNeighbours(PnCounter state) {
    var before = overlay.neighbours();
    if (overlay.refresh(state)) {
      var gained = new LinkedHashSet<>(overlay.neighbours());
      for (var peer : before) {
        if (!gained.remove(peer)) {
          publish(tree.eager(tree.actors(), peer), peer, false);
          tree.forget(peer);
          deltas.dropAll(peer);
          grafts.dropAll(peer);
        }
      }
      gained.forEach(peer -> publish(tree.actors(), peer, true));
    }
  }

  void peerSilent(Peer peer, long nowNanos) {
    leaveParents(filter(tree.actors(), it -> tree.parent(it) == peer), nowNanos);
    overlay.peersChanged();
  }

  /// Discards all trees without a message, which is safe if every node does so.
  void clear() {
    var actors = tree.actors();
    overlay.neighbours().forEach(peer -> setPruned(actors, peer, false));
    tree.clear();
  }

  /// Cancels the queued updates that the peer already has, according to the `entries` it sent.
  void cancelCovered(PnCounter entries, PnCounter state, Peer peer) {
    if (deltas.isWaiting(peer)) {
      entries.actorsWhere(state, Tally::covers).forEach(actor -> deltas.drop(peer, actor));
    }
  }

  /// Sends the grafts and deltas whose batching delay has ended, reading the totals from `state`.
  void flush(PnCounter state, long nowNanos) {
    grafts.flush(nowNanos, this::sendGraft);
    deltas.flush(nowNanos, new DeltaSender(state));
  }

  /// Returns when the next [#flush] is due, or [Long#MAX_VALUE] if nothing is pending.
  long nextDueNanos() {
    return Math.min(grafts.nextDueNanos(), deltas.nextDueNanos());
  }

  private void begin(List<ActorId> actors, long nowNanos) {
    var fresh = tree.begin(actors);
    if (!fresh.isEmpty() && tree.size() > MAX_TREES) {
      leaveParents(filter(tree.actors(), it -> tree.parent(it) != null), nowNanos);
      clear();
      fresh = tree.begin(actors);
    }
    fresh.forEach(_ -> burst.add(nowNanos));
    if (!fresh.isEmpty() && burst.isActive(nowNanos)) {
      var few = overlay.fewNeighbours();
      for (var peer : overlay.neighbours()) {
        var _ = tree.setPruned(fresh, peer, !few.contains(peer));
      }
    }
  }

  /// Queues the entries for every neighbour that has not pruned them, except `source`. A parent is
  /// never pushed to, so it needs no graft; what it misses for that reason counts as pruned.
  private void forward(List<ActorId> actors, @Nullable Peer source, long nowNanos) {
    if (actors.isEmpty()) {
      return;
    }
    for (var peer : overlay.neighbours()) {
      if (peer != source) {
        for (var actor : tree.eager(actors, peer)) {
          if (tree.parent(actor) == peer) {
            var _ = tree.setPruned(List.of(actor), peer, true);
          } else {
            deltas.add(peer, actor, nowNanos);
          }
        }
      }
    }
  }

  private void leaveParents(List<ActorId> actors, long nowNanos) {
    if (actors.isEmpty()) {
      return;
    }
    for (var peer : overlay.neighbours()) {
      filter(actors, it -> tree.parent(it) != peer).forEach(it -> grafts.add(peer, it, nowNanos));
    }
    tree.orphan(actors);
  }

  private void sendGraft(Peer peer, List<ActorId> actors) {
    if (!actors.isEmpty()) {
      outbox.send(peer.address(), new Message.Graft(actors));
    }
  }

  private boolean isOrphan(ActorId actor) {
    return tree.parent(actor) == null && !actor.equals(self.actor());
  }

  private boolean hasOtherParent(ActorId actor, Peer peer) {
    var parent = tree.parent(actor);
    return parent != null && parent != peer;
  }

  private List<ActorId> setPruned(List<ActorId> actors, Peer peer, boolean isPruned) {
    var changed = tree.setPruned(actors, peer, isPruned);
    publish(changed, peer, !isPruned);
    return changed;
  }

  private void publish(List<ActorId> actors, Peer peer, boolean isEager) {
    if (!actors.isEmpty()) {
      outbox.publish(new NodeObservation.TreeChanged(peer.address(), actors, isEager));
    }
  }

  private static List<ActorId> filter(List<ActorId> actors, Predicate<ActorId> holds) {
    var found = new ArrayList<>(actors);
    found.removeIf(holds.negate());
    return found;
  }

  /// A sender that reuses a delta when consecutive recipients need the same counter entries.
  private final class DeltaSender implements BiConsumer<Peer, List<ActorId>> {
    private final PnCounter state;
    private List<ActorId> lastActors = List.of();
    private @Nullable Message lastDelta;

    DeltaSender(PnCounter state) {
      this.state = state;
    }

    @Override
    public void accept(Peer peer, List<ActorId> actors) {
      if (lastDelta == null || !actors.equals(lastActors)) {
        lastActors = actors;
        lastDelta = new Message.Delta(state.only(actors));
      }
      outbox.send(peer.address(), lastDelta);
      sendGraft(peer, filter(actors, Broadcast.this::isOrphan));
    }
  }
}
