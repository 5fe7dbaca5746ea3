package hearsay.engine.server;

import hearsay.engine.node.Event;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.runtime.NodeRunner;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Merges the peer lists of all discovery sources and passes the result to the node. Thread-safe.
final class DiscoveredPeers {
  /// Maximum number of unusable addresses to report, equal to the capacity of a discovery server.
  private static final int MAX_REPORTED = 10_000;

  private final NodeRunner node;
  private final Consumer<String> output;
  private final Set<PeerAddress> reported = new HashSet<>();
  private final Map<Object, List<PeerAddress>> lists = new LinkedHashMap<>();

  DiscoveredPeers(NodeRunner node, Consumer<String> output) {
    this.node = node;
    this.output = output;
  }

  /// Adds a discovery source and returns a callback that replaces that source's peer list.
  Consumer<List<PeerAddress>> newSource() {
    var source = new Object();
    return peers -> update(source, peers);
  }

  private synchronized void update(Object source, List<PeerAddress> peers) {
    lists.put(source, peers);
    node.offer(
        new Event.PeersListed(lists.values().stream().flatMap(List::stream).distinct().toList()));
    reportUnusable(peers);
  }

  synchronized void reportUnusable(List<PeerAddress> peers) {
    for (var peer : peers) {
      var refusal = node.settings().refusal(peer);
      if (refusal.isPresent() && reported.size() < MAX_REPORTED && reported.add(peer)) {
        output.accept("%s can't be a peer: %s".formatted(peer, refusal.get()));
      }
    }
  }
}
