package hearsay.engine.node;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.node.peer.Peer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// This node's place in the broadcast trees, one tree per replica ID: its parent, and the links on
/// which it does not push. A new tree has no parent and uses every link. [Broadcast] has the rules.
///
/// A method that takes several replica IDs skips those without a tree, and returns those for which
/// it changed something.
final class BroadcastTree {
  /// The bit that says that a tree's updates are withheld from a peer.
  private static final int PRUNED = 0;

  /// The bit that says that a peer has lost a race against a tree's parent.
  private static final int SLOWER = 1;

  private final ActorNumbers numbers = new ActorNumbers();
  private final List<@Nullable Peer> parents = new ArrayList<>(0);

  /// For each peer, two bits per tree. One object per tree would take a million objects if 1,000
  /// nodes made updates.
  private final IdentityHashMap<Peer, BitSet> links = new IdentityHashMap<>(PeerSample.SIZE);

  /// The trees whose last update came by another way, so that its first delta is not redundant.
  private final BitSet awaited = new BitSet(0);

  /// Creates the missing trees.
  List<ActorId> begin(List<ActorId> actors) {
    var fresh = new ArrayList<ActorId>();
    for (var actor : actors) {
      if (numbers.of(actor) == parents.size()) {
        parents.add(null);
        fresh.add(actor);
      }
    }
    return fresh;
  }

  int size() {
    return numbers.size();
  }

  /// Returns the replica IDs of all trees.
  List<ActorId> actors() {
    var all = new BitSet();
    all.set(0, numbers.size());
    return numbers.actors(all);
  }

  void clear() {
    numbers.clear();
    parents.clear();
    links.clear();
    awaited.clear();
  }

  void forget(Peer peer) {
    links.remove(peer);
  }

  @Nullable Peer parent(ActorId actor) {
    int tree = numbers.find(actor);
    return tree < 0 ? null : parents.get(tree);
  }

  /// Makes the peer the parent in the trees that have none.
  List<ActorId> adopt(List<ActorId> actors, Peer peer) {
    var orphans = where(actors, tree -> parents.get(tree) == null);
    orphans.forEach(actor -> parents.set(numbers.find(actor), peer));
    return orphans;
  }

  /// Gives up the trees' parents, and forgets who was slower.
  void orphan(List<ActorId> actors) {
    for (var actor : actors) {
      int tree = numbers.find(actor);
      parents.set(tree, null);
      links.values().forEach(link -> link.clear(2 * tree + SLOWER));
    }
  }

  /// Returns the trees in which this node pushes to the peer.
  List<ActorId> eager(List<ActorId> actors, Peer peer) {
    var link = link(peer);
    return where(actors, tree -> !link.get(2 * tree + PRUNED));
  }

  List<ActorId> setPruned(List<ActorId> actors, Peer peer, boolean isPruned) {
    return set(actors, link(peer), tree -> 2 * tree + PRUNED, isPruned);
  }

  boolean isSlower(ActorId actor, Peer peer) {
    return link(peer).get(2 * numbers.find(actor) + SLOWER);
  }

  void setSlower(List<ActorId> actors, Peer peer, boolean isSlower) {
    var _ = set(actors, link(peer), tree -> 2 * tree + SLOWER, isSlower);
  }

  List<ActorId> setAwaited(List<ActorId> actors, boolean isAwaited) {
    return set(actors, awaited, tree -> tree, isAwaited);
  }

  private List<ActorId> set(
      List<ActorId> actors, BitSet bits, IntUnaryOperator bit, boolean value) {
    var changed = where(actors, tree -> bits.get(bit.applyAsInt(tree)) != value);
    changed.forEach(actor -> bits.set(bit.applyAsInt(numbers.find(actor)), value));
    return changed;
  }

  private List<ActorId> where(List<ActorId> actors, IntPredicate holds) {
    var found = new ArrayList<ActorId>();
    for (var actor : actors) {
      int tree = numbers.find(actor);
      if (tree >= 0 && holds.test(tree)) {
        found.add(actor);
      }
    }
    return found;
  }

  private BitSet link(Peer peer) {
    return links.computeIfAbsent(peer, _ -> new BitSet());
  }
}
