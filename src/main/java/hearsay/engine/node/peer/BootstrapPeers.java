package hearsay.engine.node.peer;

import hearsay.engine.protocol.PeerAddress;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/// The order in which a new node contacts discovered peers until one answers. The node follows the
/// order of the discovery list, which puts the oldest registrations first. Anyone can register
/// thousands of fake addresses, so a random order could take a long time to reach a real peer.
public final class BootstrapPeers {
  /// The number of peers to contact per round, even if earlier connection attempts are pending.
  static final int PEERS_PER_ROUND = 8;

  private final PeerTable peers;
  private List<PeerAddress> listed = List.of();

  public BootstrapPeers(PeerTable peers) {
    this.peers = peers;
  }

  public void listed(List<PeerAddress> present) {
    listed = present;
  }

  /// Returns the first matching peers that have not been contacted yet.
  public List<Peer> next(Predicate<Peer> matches) {
    return listed.stream()
        .map(peers::find)
        .filter(Objects::nonNull)
        .filter(peer -> peer.isActive() && peer.probedNanos == Peer.NEVER)
        .filter(matches)
        .limit(PEERS_PER_ROUND)
        .toList();
  }
}
