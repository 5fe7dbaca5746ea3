package hearsay.engine.net.transport;

import hearsay.base.text.Detail;
import hearsay.engine.net.tls.Identity;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Introduction;
import hearsay.engine.protocol.PeerAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/// The local node's addresses, cluster name and credentials.
///
/// @param address the address advertised to peers
/// @param bound the address that the listener is bound to
/// @param cluster the cluster name, or empty for none; see [Introduction]
/// @param identity the TLS identity, or null for plaintext
record LocalEndpoint(
    PeerAddress address, InetSocketAddress bound, String cluster, @Nullable Identity identity) {
  /// Returns the bytes to send first on each outgoing connection; empty if the cluster has no name.
  byte[] preamble() {
    return cluster.isEmpty() ? new byte[0] : introduction();
  }

  /// Encodes this node's [Introduction]. It is also sent to reject a peer from another cluster.
  byte[] introduction() {
    return Codec.encode(new Introduction(address, cluster));
  }

  Detail clusterMismatch(String other) {
    return Detail.literal(
        "the peer belongs to %s, but this node belongs to %s"
            .formatted(describe(other), describe(cluster)));
  }

  private static String describe(String cluster) {
    return cluster.isEmpty() ? "an unnamed cluster" : "cluster '" + cluster + "'";
  }

  /// Returns whether a connection leads back to this node. A connection within one machine either
  /// uses loopback or has the same IP address at both ends.
  boolean isReachedBy(InetSocketAddress local, InetSocketAddress remote) {
    var host = remote.getAddress();
    var isHere = host.isLoopbackAddress() || host.equals(local.getAddress());
    return remote.getPort() == bound.getPort()
        && (bound.getAddress().isAnyLocalAddress() ? isHere : host.equals(bound.getAddress()));
  }
}
