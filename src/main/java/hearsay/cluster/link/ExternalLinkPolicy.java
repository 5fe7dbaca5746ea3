package hearsay.cluster.link;

import hearsay.engine.node.peer.Loopback;
import hearsay.engine.protocol.PeerAddress;
import java.util.Comparator;
import java.util.List;

/// Policy that selects which local nodes are linked to a discovered external node.
final class ExternalLinkPolicy {
  /// Every local node is linked to every external node if neither group is larger than this limit.
  static final int MAX_FULLY_LINKED = 10;

  /// Number of local neighbours per external node in a large cluster. The external node stays
  /// connected even if two of them crash.
  static final int LINKS_PER_NODE = 3;

  private ExternalLinkPolicy() {}

  /// Selects local nodes by rendezvous hashing (Thaler and Ravishankar 1998). Returns none if the
  /// local nodes listen on loopback and the external node is on another machine.
  static List<String> select(
      PeerAddress external, String host, List<String> nodes, int externalCount) {
    if (Loopback.isLoopback(host) && !Loopback.isLoopback(external.host())) {
      return List.of();
    }
    if (nodes.size() <= MAX_FULLY_LINKED && externalCount <= MAX_FULLY_LINKED) {
      return nodes;
    }
    return nodes.stream()
        .sorted(
            Comparator.comparingLong((String node) -> weight(external, node))
                .thenComparing(Comparator.naturalOrder()))
        .limit(LINKS_PER_NODE)
        .toList();
  }

  /// Hashes a pair of nodes. The MurmurHash3 finalizer gives adjacent ports unrelated hashes.
  private static long weight(PeerAddress external, String node) {
    long mixed = 31L * external.toString().hashCode() + node.hashCode();
    mixed = (mixed ^ (mixed >>> 33)) * 0xff51afd7ed558ccdL;
    mixed = (mixed ^ (mixed >>> 33)) * 0xc4ceb9fe1a85ec53L;
    return mixed ^ (mixed >>> 33);
  }
}
