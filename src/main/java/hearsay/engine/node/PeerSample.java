package hearsay.engine.node;

import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.PeerTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A selection of peers to gossip with. It contains all reachable peers if there are few, and a
/// small random sample otherwise. The sample rarely changes, so connections are reused. With eight
/// random neighbours per node, every node can almost certainly reach every other in a few hops
/// (Leitão, Pereira, Rodrigues: HyParView, a Membership Protocol for Reliable Gossip-Based
/// Broadcast, 2007, section 4).
///
/// A discovery list may contain fake addresses, so peers with a better [Peer#rank] are chosen
/// first. Among peers of equal rank, reservoir sampling keeps the choice uniform (Vitter: Random
/// Sampling with a Reservoir, 1985, algorithm R).
///
/// Sampling is not mutual. A node also answers the nodes that sampled it, so it communicates with
/// about 2 × [#SIZE] peers.
final class PeerSample {
  /// The number of sampled peers. It is high enough to tolerate failures, and low enough to keep a
  /// node well below its limit of 32 outgoing connections.
  static final int SIZE = 8;

  private final PeerTable peers;
  private final boolean areKnown;
  private final RandomGenerator random;

  /// The sampled peers. They are chosen on first use, because small clusters rarely need a sample.
  private final List<Peer> sample = new ArrayList<>(SIZE);

  /// Creates a sample of either the known peers ([Peer#isKnown]) or the self-announced ones.
  PeerSample(PeerTable peers, boolean areKnown, RandomGenerator random) {
    this.peers = peers;
    this.areKnown = areKnown;
    this.random = random;
  }

  /// Whether there are so few reachable peers that the sample includes all of them.
  private boolean isComplete() {
    return !peers.hasMoreReachableThan(NodeSettings.FEW_PEERS, areKnown);
  }

  /// Returns the members without copying. The list is valid until the membership changes.
  List<Peer> members() {
    if (isComplete()) {
      return peers.reachable(areKnown);
    }
    fill();
    return sample;
  }

  /// Returns up to `count` random peers. Later calls return the same peers while they are
  /// reachable.
  List<Peer> randomMembers(int count) {
    fill();
    return sample.stream().sorted(Comparator.comparingInt(Peer::rank)).limit(count).toList();
  }

  boolean contains(Peer peer) {
    return isComplete() ? peer.isReachable : members().contains(peer);
  }

  void offer(Peer peer) {
    if (contains(peer)) {
      return;
    }
    int lastRank = sample.stream().mapToInt(Peer::rank).max().orElseThrow();
    boolean isDrawn =
        peer.rank() < lastRank
            || (peer.rank() == lastRank && random.nextInt(peers.size(areKnown)) < SIZE);
    if (isDrawn) {
      var last = sample.stream().filter(member -> member.rank() == lastRank).toList();
      sample.set(sample.indexOf(last.get(random.nextInt(last.size()))), peer);
    }
  }

  @Nullable Peer replace(Peer peer) {
    if (!sample.remove(peer) || isComplete()) {
      return null;
    }
    int left = sample.size();
    fill();
    return sample.size() > left ? sample.getLast() : null;
  }

  void drop(Peer peer) {
    sample.remove(peer);
  }

  private void fill() {
    for (int next = 0; next <= Peer.LAST_RANK && sample.size() < SIZE; next++) {
      int rank = next;
      sample.addAll(
          peers.sample(
              SIZE - sample.size(),
              peer ->
                  peer.rank() == rank
                      && peer.isKnown() == areKnown
                      && peer.isReachable
                      && !peer.isGone()
                      && !sample.contains(peer)));
    }
  }
}
