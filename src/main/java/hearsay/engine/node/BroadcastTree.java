package hearsay.engine.node;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.node.peer.Peer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// This node's links in the broadcast trees, one tree per replica ID (Plumtree; Leitão, Pereira,
/// Rodrigues: Epidemic Broadcast Trees, 2007, section 3).
///
/// An *eager* peer is a peer to which this node pushes a replica's updates. A new tree links to
/// every peer in the [PeerView], or to `fanout` peers in a large cluster. All trees start with the
/// same peers, so they share connections and messages. A node that receives an update twice prunes
/// the slower link. When anti-entropy finds a missed update, a link is added to the tree (a graft).
/// A node also grafts when it loses its parent. Replicas converge even if a tree is disconnected.
///
/// During a burst of new replica IDs ([NewActorBurstDetector]), trees start with `fanout` links and
/// no link is pruned. During such a burst, flooding would mostly send duplicates, and pruning would
/// shape the trees by momentary queue lengths.
public final class BroadcastTree {
  /// The maximum number of trees. At this limit, all trees are discarded and rebuilt on demand.
  static final int MAX_ACTORS = 4_096;

  /// The number of links in a tree at which further grafts are refused. It is twice a node's usual
  /// number of neighbours in a large cluster. Refused peers get updates through anti-entropy.
  public static final int MAX_EAGER = 4 * PeerSample.SIZE;

  /// Time allowed for a prune message to reach a peer and for the peer's earlier deltas to arrive.
  static final long PRUNE_GRACE_NANOS = 1_000_000_000L;

  private final PeerView view;
  private final int fanout;
  private final NewActorBurstDetector burst = new NewActorBurstDetector();

  /// Maps each replica ID to a *branch*: the index of its broadcast tree in the per-tree arrays and
  /// lists. Using one object per tree would take a million objects if 1,000 nodes made updates.
  private final ActorNumbers branches = new ActorNumbers();

  /// For each broadcast tree, an immutable, shared list of at most [Long#SIZE] outgoing links.
  private final List<List<Peer>> links = new ArrayList<>(0);

  /// For each broadcast tree, a bit mask of the elements of `links` that are pruned.
  private long[] pruned = new long[1];

  /// For each broadcast tree, the peer that pushes updates to this node.
  private final List<@Nullable Peer> parents = new ArrayList<>(0);

  /// For each tree, a bit mask of the peers to which a prune message may be in flight.
  private long[] prunesInFlight = new long[1];

  private long[] pruneSentNanos = new long[1];

  /// Up to [Long#SIZE] peers that were sent a prune message for any broadcast tree.
  private final List<Peer> pruneRecipients = new ArrayList<>(0);

  private List<Peer> firstLinks = List.of();

  BroadcastTree(PeerView view, int fanout) {
    this.view = view;
    this.fanout = fanout;
  }

  /// Creates the trees of all new replica IDs in one batch. A message may list hundreds of IDs.
  void begin(List<ActorId> actors, long nowNanos) {
    var fresh = new ArrayList<ActorId>();
    for (var actor : actors) {
      if (branches.find(actor) < 0) {
        fresh.add(actor);
        burst.add(nowNanos);
      }
    }
    if (!fresh.isEmpty()) {
      var first =
          sharedCopy(
              burst.isActive(nowNanos) ? view.randomLinks(fanout) : view.initialLinks(fanout));
      fresh.forEach(actor -> begin(actor, first));
    }
  }

  List<Peer> eager(ActorId actor) {
    return eager(branch(actor));
  }

  private List<Peer> eager(int branch) {
    var all = links.get(branch);
    if (pruned[branch] == 0) {
      return all;
    }
    var eager = new ArrayList<Peer>(all.size() - Long.bitCount(pruned[branch]));
    for (int i = 0; i < all.size(); i++) {
      if ((pruned[branch] & bit(i)) == 0) {
        eager.add(all.get(i));
      }
    }
    return eager;
  }

  /// Sets this node's parent in the replica's tree to `peer`, which delivered an update first. A
  /// peer that was just sent a prune message cannot become the parent, because it will stop
  /// pushing.
  void onFirstDelivery(ActorId actor, Peer peer, long nowNanos) {
    adopt(branch(actor), peer, nowNanos);
  }

  private void adopt(int branch, Peer peer, long nowNanos) {
    if (nowNanos - pruneSentNanos[branch] >= PRUNE_GRACE_NANOS) {
      prunesInFlight[branch] = 0;
    }
    if ((prunesInFlight[branch] & bitOf(peer)) == 0) {
      parents.set(branch, peer);
    }
  }

  /// Records a duplicate update and returns whether to send the peer a prune message. The link from
  /// this node's parent is never pruned, because that would disconnect the broadcast tree. A tree
  /// has no parent after a graft, or if an anti-entropy message arrived before the first delta.
  boolean onDuplicate(ActorId actor, Peer peer, long nowNanos) {
    var branch = branch(actor);
    if (parents.get(branch) == null) {
      adopt(branch, peer, nowNanos);
    }
    if (parents.get(branch) == peer || burst.isActive(nowNanos)) {
      return false;
    }
    pruneSentNanos[branch] = nowNanos;
    assignBit(peer);
    prunesInFlight[branch] |= bitOf(peer);
    return true;
  }

  /// Assigns the peer a bit in `prunesInFlight`, clearing all masks when the 64 bits run out.
  /// Clearing the masks can cause a needed link to be pruned until anti-entropy restores it.
  private void assignBit(Peer peer) {
    if (pruneRecipients.contains(peer)) {
      return;
    }
    if (pruneRecipients.size() == Long.SIZE) {
      pruneRecipients.clear();
      Arrays.fill(prunesInFlight, 0);
    }
    pruneRecipients.add(peer);
  }

  private long bitOf(Peer peer) {
    return bit(pruneRecipients.indexOf(peer));
  }

  private static long bit(int index) {
    return index < 0 ? 0 : 1L << index;
  }

  /// Gives up the tree's parent, so that the peer's answer to the graft is not pruned.
  void onGraftSent(ActorId actor, Peer peer) {
    var branch = branch(actor);
    parents.set(branch, null);
    prunesInFlight[branch] &= ~bitOf(peer);
  }

  /// Starts pushing the replica's updates to the peer, and returns whether a link was added.
  boolean graft(ActorId actor, Peer peer) {
    return graft(branch(actor), peer, MAX_EAGER);
  }

  private boolean graft(int branch, Peer peer, int maxLinks) {
    var eager = eager(branch);
    if (eager.size() >= Math.min(maxLinks, Long.SIZE) || eager.contains(peer)) {
      return false;
    }
    links.set(branch, Stream.concat(eager.stream(), Stream.of(peer)).toList());
    pruned[branch] = 0;
    return true;
  }

  /// Stops pushing the replica's updates to the peer, and returns whether a link was removed.
  boolean prune(ActorId actor, Peer peer) {
    return prune(branch(actor), peer);
  }

  private boolean prune(int branch, Peer peer) {
    long before = pruned[branch];
    pruned[branch] |= bit(links.get(branch).indexOf(peer));
    return pruned[branch] != before;
  }

  /// Adds the peer to the broadcast trees (Plumtree's NeighborUp) and returns the changed trees'
  /// replica IDs. In a large cluster, the peer joins only trees with fewer than `fanout` links.
  List<ActorId> join(Peer peer) {
    int enough = view.isComplete(peer) ? Integer.MAX_VALUE : fanout;
    return actorsWhere(branch -> graft(branch, peer, enough));
  }

  /// Unlinks the peer (Plumtree's NeighborDown) and returns the replica IDs of the changed trees.
  List<ActorId> leave(Peer peer) {
    return actorsWhere(branch -> prune(branch, peer));
  }

  /// Clears the parent of each tree whose parent is `peer`, and returns those trees' replica IDs.
  List<ActorId> orphan(Peer peer) {
    return actorsWhere(branch -> orphan(branch, peer));
  }

  /// Clears the parent of the replica's tree if it is `peer`, and returns whether it was.
  boolean orphan(ActorId actor, Peer peer) {
    return orphan(branch(actor), peer);
  }

  private boolean orphan(int branch, Peer peer) {
    boolean isParent = parents.get(branch) == peer;
    if (isParent) {
      parents.set(branch, null);
    }
    return isParent;
  }

  private List<ActorId> actorsWhere(IntPredicate holds) {
    var actors = new ArrayList<ActorId>();
    for (int branch = 0; branch < branches.size(); branch++) {
      if (holds.test(branch)) {
        actors.add(branches.actor(branch));
      }
    }
    return actors;
  }

  private int branch(ActorId actor) {
    int branch = branches.find(actor);
    return branch < 0 ? begin(actor, sharedCopy(view.initialLinks(fanout))) : branch;
  }

  private List<Peer> sharedCopy(List<Peer> first) {
    if (!first.equals(firstLinks)) {
      firstLinks = first.stream().limit(Long.SIZE).toList();
    }
    return firstLinks;
  }

  private int begin(ActorId actor, List<Peer> first) {
    if (branches.size() >= MAX_ACTORS) {
      branches.clear();
      links.clear();
      parents.clear();
    }
    int branch = branches.of(actor);
    if (branch == pruned.length) {
      pruned = Arrays.copyOf(pruned, 2 * branch);
      prunesInFlight = Arrays.copyOf(prunesInFlight, 2 * branch);
      pruneSentNanos = Arrays.copyOf(pruneSentNanos, 2 * branch);
    }
    links.add(first);
    parents.add(null);
    pruned[branch] = 0;
    prunesInFlight[branch] = 0;
    return branch;
  }
}
