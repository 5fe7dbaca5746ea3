package hearsay.engine.server;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.discovery.DnsName;
import hearsay.engine.net.http.BearerToken;
import hearsay.engine.net.tls.Identity;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.protocol.PeerAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The configuration of a [StandaloneNode]. A null component disables the corresponding feature.
///
/// @param name the node's name, or null to derive it from the address. A node with a derived name
///   needs a fixed port in order to use a log.
/// @param listenPort the port to listen on, or 0 to select a free port
/// @param advertisedPort the port to advertise to peers, or 0 to advertise the bound port
/// @param cluster the cluster name, or empty for none
/// @param syncIntervalNanos the anti-entropy interval, at least 1 ms
/// @param fanout must be at least 1
/// @param maxSyncPeers must be at least 1
/// @param httpAlsoKnownAs additional host names that the API accepts, without ports
/// @param isRepairing whether to repair a damaged log before opening it
public record StandaloneSettings(
    @Nullable String name,
    String listenHost,
    int listenPort,
    String advertisedHost,
    int advertisedPort,
    String cluster,
    Rule rule,
    long syncIntervalNanos,
    int fanout,
    int maxSyncPeers,
    @Nullable Identity identity,
    List<PeerAddress> peers,
    @Nullable URI discovery,
    @Nullable DnsName dns,
    @Nullable InetSocketAddress http,
    Set<String> httpAlsoKnownAs,
    @Nullable BearerToken token,
    @Nullable Path dataDirectory,
    boolean isRepairing,
    InjectedBug bug) {
  public StandaloneSettings {
    Feature.STANDALONE_NODES.require(rule);
    require(
        dataDirectory == null || name != null || knownPort(listenPort, advertisedPort) != 0,
        "a log requires a node name or a fixed port");
    require(!isRepairing || dataDirectory != null, "repair requires a data directory");
    peers = List.copyOf(peers);
    httpAlsoKnownAs = Set.copyOf(httpAlsoKnownAs);
  }

  /// Returns the settings of a PN-counter node with default gossip, on a free port of `host`.
  public static StandaloneSettings of(
      String name,
      String host,
      @Nullable Identity identity,
      @Nullable URI discovery,
      @Nullable InetSocketAddress http,
      @Nullable Path dataDirectory) {
    return new StandaloneSettings(
        name,
        host,
        0,
        host,
        0,
        "",
        Rule.PN,
        NodeSettings.DEFAULT_SYNC_INTERVAL_NANOS,
        NodeSettings.DEFAULT_FANOUT,
        NodeSettings.DEFAULT_MAX_SYNC_PEERS,
        identity,
        List.of(),
        discovery,
        null,
        http,
        Set.of(),
        null,
        dataDirectory,
        false,
        InjectedBug.NONE);
  }

  /// Returns whether the node accepts plaintext connections from other machines.
  boolean isExposed() {
    return identity == null
        && !new InetSocketAddress(listenHost, 0).getAddress().isLoopbackAddress();
  }

  /// Returns the node's name. `boundPort` is used only if neither a name nor a port is configured.
  String nameAt(int boundPort) {
    if (name != null) {
      return name;
    }
    var known = knownPort(listenPort, advertisedPort);
    return nameOf(advertisedHost, known == 0 ? boundPort : known);
  }

  /// Returns the default node name, such as `n7001` for a loopback host or `lab3-7001` for host
  /// `lab3`.
  static String nameOf(String host, int port) {
    var isHere =
        host.equalsIgnoreCase("localhost") || host.startsWith("127.") || host.equals("::1");
    return isHere ? "n" + port : host + "-" + port;
  }

  private static int knownPort(int listenPort, int advertisedPort) {
    return advertisedPort == 0 ? listenPort : advertisedPort;
  }
}
