package hearsay.engine.server;

import hearsay.base.text.Detail;
import hearsay.engine.net.discovery.DiscoveryClient;
import hearsay.engine.net.discovery.DiscoveryClient.RequestType;
import hearsay.engine.protocol.PeerAddress;
import java.net.URI;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/// Passes discovered peer lists to the node, and reports when contact with the discovery server is
/// established or lost. Confined to the discovery client's thread.
final class DiscoveryReporter implements DiscoveryClient.Listener {
  private final URI server;
  private final Consumer<List<PeerAddress>> onPeers;
  private final Consumer<String> output;
  private final NodeMetrics metrics;
  private final Map<RequestType, Boolean> successes = new EnumMap<>(RequestType.class);

  DiscoveryReporter(
      URI server,
      Consumer<List<PeerAddress>> onPeers,
      Consumer<String> output,
      NodeMetrics metrics) {
    this.server = server;
    this.onPeers = onPeers;
    this.output = output;
    this.metrics = metrics;
    metrics.discovery = "not asked yet";
  }

  @Override
  public void peers(List<PeerAddress> peers) {
    onPeers.accept(peers);
  }

  /// Records the result of a request. Registrations and peer list requests are tracked separately,
  /// so that the reported status does not keep flipping when only one of the two fails. A failed
  /// heartbeat is ignored because a registration attempt follows immediately.
  @Override
  public void contacted(RequestType type, boolean isOk, Detail detail) {
    if (type == RequestType.HEARTBEAT && !isOk) {
      return;
    }
    var category = type == RequestType.PEERS ? RequestType.PEERS : RequestType.REGISTER;
    if (category == RequestType.REGISTER) {
      metrics.discovery = isOk ? "ok" : detail.toString();
    }
    var before = successes.put(category, isOk);
    if (before != null && before == isOk) {
      return;
    }
    if (!isOk) {
      output.accept(
          "discovery at %s: %s failed: %s"
              .formatted(server, type.name().toLowerCase(Locale.ROOT), detail));
    } else if (category == RequestType.REGISTER) {
      output.accept("discovery at %s: registered".formatted(server));
    } else if (before != null) {
      output.accept("discovery at %s: lists %s".formatted(server, detail));
    }
  }
}
