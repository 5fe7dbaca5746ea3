package hearsay.engine.node;

import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.PeerTable;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The peers with which a node runs anti-entropy. Configured and discovered peers form one
/// [PeerSample]. *Self-announced* peers, which are known only because they sent messages, form
/// another. This separation prevents unknown senders from displacing cluster members.
final class PeerView {
  private final PeerSample known;
  private final PeerSample claimed;

  PeerView(PeerTable peers, RandomGenerator random) {
    this.known = new PeerSample(peers, true, random);
    this.claimed = new PeerSample(peers, false, random);
  }

  /// Returns the members without copying. The list is valid until the membership changes.
  List<Peer> members() {
    return joined(known.members(), claimed.members());
  }

  /// Returns up to `count` random peers from each `PeerSample`, even in a small cluster.
  List<Peer> randomMembers(int count) {
    return joined(known.randomMembers(count), claimed.randomMembers(count));
  }

  boolean contains(Peer peer) {
    return sampleOf(peer).contains(peer);
  }

  /// Offers a newly reachable peer to the view, which may take it.
  void offer(Peer peer) {
    if (peer.isKnown()) {
      claimed.drop(peer); // its provenance may have changed
    }
    sampleOf(peer).offer(peer);
  }

  /// Removes the peer and returns its replacement, or null if none is needed or available.
  @Nullable Peer replace(Peer peer) {
    return sampleOf(peer).replace(peer);
  }

  private PeerSample sampleOf(Peer peer) {
    return peer.isKnown() ? known : claimed;
  }

  private static List<Peer> joined(List<Peer> some, List<Peer> others) {
    if (others.isEmpty()) {
      return some;
    }
    var all = new ArrayList<>(some);
    all.addAll(others);
    return all;
  }
}
