package hearsay.cluster.observe;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.node.peer.Loopback;
import hearsay.engine.protocol.PeerAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Mapping from addresses to node names. External nodes are named by their address. Removed nodes
/// stay mapped, because their messages may still be in flight. Thread-safe.
public final class NodeAddresses {
  private final Map<PeerAddress, String> local = new ConcurrentHashMap<>();

  public void add(PeerAddress address, String name) {
    local.put(address, name);
  }

  public boolean isLocal(PeerAddress address) {
    return local.containsKey(address);
  }

  /// Returns whether the address is a local node's address or a loopback alias of one.
  boolean isLocalOrAlias(PeerAddress address) {
    return isLocal(address)
        || (Loopback.isLoopback(address)
            && local.containsKey(new PeerAddress(ClusterSettings.LOOPBACK, address.port())));
  }

  public String of(PeerAddress address) {
    var name = local.get(address);
    return name != null ? name : address.toString();
  }
}
