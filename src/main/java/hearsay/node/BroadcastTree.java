package hearsay.node;

import hearsay.crdt.ActorId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// To whom the news of an actor goes: one tree per actor, which finds its shape by itself
/// (Plumtree; Leitão, Pereira, Rodrigues: Epidemic Broadcast Trees, 2007, section 3). It begins as
/// a flood: to all in a [PeerView] that is whole, else to the first `fanout` of it, the same for
/// all actors, so that their news shares connections and frames. A peer that hears the same news
/// twice prunes the slower link, so that the links over which news came first remain. When repair
/// shows that a link is missing, it is grafted back.
///
/// A peer outside the tree learns by digests, later; nothing depends on the tree being whole.
final class BroadcastTree {
  /// Beyond this the oldest actor's branch is forgotten and, if there is news of it, begins anew.
  static final int MAX_ACTORS = 4_096;

  /// Twice as many peers as speak to a node where each has a small view. Who asks for news beyond
  /// that learns it by digests.
  static final int MAX_EAGER = 4 * PeerSample.SIZE;

  /// So long a request to stop may be on its way, and what was pushed before it came.
  static final long STOP_NANOS = 1_000_000_000L;

  /// One actor's links at this node: those it pushes to, and the one that brings the news. A
  /// thousand nodes that all count have a million of these, so that they share their lists and
  /// differ by bits.
  private static final class Branch {
    /// Never changed, only replaced; at most [Long#SIZE].
    List<Peer> links;

    /// A bit for each of the links.
    long pruned;

    @Nullable Peer parent;

    /// Who was asked to stop, and may not have heard it yet: see [BroadcastTree#bitOf].
    long stopping;

    long stoppedNanos;

    Branch(List<Peer> links) {
      this.links = links;
    }

    List<Peer> eager() {
      if (pruned == 0) {
        return links;
      }
      var eager = new ArrayList<Peer>(links.size() - Long.bitCount(pruned));
      for (int i = 0; i < links.size(); i++) {
        if ((pruned & 1L << i) == 0) {
          eager.add(links.get(i));
        }
      }
      return eager;
    }

    /// Whether the peer is a new one, for whom there was room among so many.
    boolean graft(Peer peer, int most) {
      var eager = eager();
      if (eager.size() >= Math.min(most, Long.SIZE) || eager.contains(peer)) {
        return false;
      }
      links = Stream.concat(eager.stream(), Stream.of(peer)).toList();
      pruned = 0;
      return true;
    }

    /// Whether it was eager.
    boolean prune(Peer peer) {
      long before = pruned;
      pruned |= bit(links.indexOf(peer));
      return pruned != before;
    }
  }

  private final PeerView view;
  private final int fanout;
  private final Map<ActorId, Branch> branches = new LinkedHashMap<>();

  /// Who was asked to stop with the news of any actor; at most [Long#SIZE].
  private final List<Peer> asked = new ArrayList<>(0);

  /// The links with which the latest branch began.
  private List<Peer> firstLinks = List.of();

  /// @param fanout to how many peers a branch begins where the view is not whole
  BroadcastTree(PeerView view, int fanout) {
    this.view = view;
    this.fanout = fanout;
  }

  /// The peers to which news of this actor goes.
  List<Peer> eager(ActorId actor) {
    return branch(actor).eager();
  }

  /// The peer was the first with news of this actor. It is the parent now, unless it was just asked
  /// to stop: it will, and if the link that was kept for it were pruned too, nobody would be left.
  void taughtBy(ActorId actor, Peer peer, long nowNanos) {
    var branch = branch(actor);
    if (nowNanos - branch.stoppedNanos >= STOP_NANOS) {
      branch.stopping = 0;
    }
    if ((branch.stopping & bitOf(peer)) == 0) {
      branch.parent = peer;
    }
  }

  /// The peer brought old news of this actor. Returns whether it shall stop. Not if it is the
  /// parent: that is an echo, no second path, and pruning it would cut the tree. Nor if there is no
  /// parent, because a repair was faster than the first push.
  boolean stop(ActorId actor, Peer peer, long nowNanos) {
    var branch = branch(actor);
    if (branch.parent == null) {
      branch.parent = peer;
    }
    if (branch.parent == peer) {
      return false;
    }
    branch.stoppedNanos = nowNanos;
    remember(peer);
    branch.stopping |= bitOf(peer);
    return true;
  }

  /// Beyond the bound all are forgotten: at worst a link too many is pruned, which repair grafts
  /// back.
  private void remember(Peer peer) {
    if (asked.contains(peer)) {
      return;
    }
    if (asked.size() == Long.SIZE) {
      asked.clear();
      branches.values().forEach(branch -> branch.stopping = 0);
    }
    asked.add(peer);
  }

  /// 0 for who was never asked to stop.
  private long bitOf(Peer peer) {
    return bit(asked.indexOf(peer));
  }

  private static long bit(int index) {
    return index < 0 ? 0 : 1L << index;
  }

  /// The peer is asked for this actor's news again.
  void resume(ActorId actor, Peer peer) {
    branch(actor).stopping &= ~bitOf(peer);
  }

  /// News of this actor goes to the peer from now on. Returns whether it did not before.
  boolean graft(ActorId actor, Peer peer) {
    return branch(actor).graft(peer, MAX_EAGER);
  }

  /// News of this actor goes to the peer no more. Returns whether it did before.
  boolean prune(ActorId actor, Peer peer) {
    return branch(actor).prune(peer);
  }

  /// A peer came (NeighborUp in the paper): it is pushed everything until it prunes; a node with
  /// many peers takes it only where links are lacking. Returns the actors it is now pushed.
  List<ActorId> join(Peer peer) {
    int enough = view.isWhole(peer) ? Integer.MAX_VALUE : fanout;
    return actorsWhere(branch -> branch.graft(peer, enough));
  }

  /// Nothing can be pushed to this peer (NeighborDown in the paper). Returns the actors it was
  /// pushed.
  List<ActorId> leave(Peer peer) {
    return actorsWhere(branch -> branch.prune(peer));
  }

  /// Nothing is heard from this peer. Returns the actors whose news it brought; they have no parent
  /// then.
  List<ActorId> orphan(Peer peer) {
    var orphaned = actorsWhere(branch -> branch.parent == peer);
    orphaned.forEach(actor -> branch(actor).parent = null);
    return orphaned;
  }

  private List<ActorId> actorsWhere(Predicate<Branch> holds) {
    var actors = new ArrayList<ActorId>();
    branches.forEach(
        (actor, branch) -> {
          if (holds.test(branch)) {
            actors.add(actor);
          }
        });
    return actors;
  }

  private Branch branch(ActorId actor) {
    var branch = branches.get(actor);
    if (branch != null) {
      return branch;
    }
    if (branches.size() >= MAX_ACTORS) {
      branches.remove(branches.keySet().iterator().next());
    }
    var first = view.first(fanout);
    if (!first.equals(firstLinks)) {
      firstLinks = first.stream().limit(Long.SIZE).toList();
    }
    var created = new Branch(firstLinks);
    branches.put(actor, created);
    return created;
  }
}
