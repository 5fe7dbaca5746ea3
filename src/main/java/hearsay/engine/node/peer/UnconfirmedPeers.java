package hearsay.engine.node.peer;

import hearsay.engine.protocol.PeerAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Unknown senders that have not yet answered a probe. An unconfirmed sender's updates are merged,
/// but the sender gets no deltas and no slot in the [PeerTable].
public final class UnconfirmedPeers {
  /// The maximum number of unconfirmed senders. When it is exceeded, the oldest sender is evicted.
  static final int MAX_SIZE = 1_024;

  private final Map<PeerAddress, Peer> byAddress = new LinkedHashMap<>();

  public @Nullable Peer find(PeerAddress address) {
    return byAddress.get(address);
  }

  public Peer add(PeerAddress address) {
    if (byAddress.size() >= MAX_SIZE) {
      byAddress.remove(byAddress.keySet().iterator().next());
    }
    var peer = new Peer(address, Provenance.CLAIMED);
    peer.isReachable = false;
    byAddress.put(address, peer);
    return peer;
  }

  public void remove(PeerAddress address) {
    byAddress.remove(address);
  }
}
