package hearsay.cluster.settings;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.net.tls.Identity;
import hearsay.engine.protocol.PeerAddress;
import org.jspecify.annotations.Nullable;

/// The host and identity of a cluster's nodes.
///
/// @param host the local host name or address of the nodes and the embedded discovery server; must
///   not be a wildcard address
/// @param identity the TLS credentials, or null for plain TCP
/// @param name the name of the first replica, also used as a prefix for the other replicas' names;
///   if empty, replicas are named after their nodes
public record ListenConfig(String host, @Nullable Identity identity, String name) {
  public static final ListenConfig LOOPBACK = new ListenConfig(ClusterSettings.LOOPBACK, null);

  public ListenConfig(String host, @Nullable Identity identity) {
    this(host, identity, "");
  }

  public ListenConfig {
    require(PeerAddress.isHost(host), "the host must be a hostname or an IP address");
  }

  public String actorName(String node) {
    if (name.isEmpty()) {
      return node;
    }
    return node.equals("n1") ? name : name + " " + node;
  }
}
