package hearsay.ui.model.setup;

import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.ui.model.command.RunningCluster;
import java.net.URI;

/// The size, storage and discovery server of the latest cluster that ran a built-in counter. No
/// other rule can keep them, so they are held here until the user returns to such a counter.
/// Application thread only.
final class LastCounter {
  private final RunningCluster running;
  private int nodes = Rule.PN.defaultNodes();
  private boolean isLogged;
  private DiscoveryChoice discovery = new DiscoveryChoice.Embedded(0);

  LastCounter(RunningCluster running) {
    this.running = running;
    clusterChanged();
  }

  int nodes() {
    return nodes;
  }

  boolean isLogged() {
    return isLogged;
  }

  DiscoveryChoice discovery() {
    return isRunning() ? sameServer() : discovery;
  }

  void clusterChanged() {
    if (isRunning()) {
      nodes = running.settings().nodes();
      isLogged = running.settings().isLogged();
      discovery = sameServer();
    }
  }

  void onFrame(int presentNodes) {
    if (isRunning() && presentNodes > 0) {
      nodes = presentNodes;
    }
  }

  private boolean isRunning() {
    return running.settings().rule().isStateBasedCounter();
  }

  /// Reuses the embedded server's port if it is free, so that external nodes find the new cluster.
  private DiscoveryChoice sameServer() {
    var choice = running.settings().discovery();
    var server = running.latest().environment().discovery();
    return choice instanceof DiscoveryChoice.Embedded && server != null && server.isEmbedded()
        ? new DiscoveryChoice.Embedded(URI.create(server.url()).getPort())
        : choice;
  }
}
