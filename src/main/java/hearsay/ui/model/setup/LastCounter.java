package hearsay.ui.model.setup;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.run.RunController;
import java.net.URI;

/// The size, storage and discovery server of the latest cluster that ran a built-in counter. No
/// other rule can keep them, so they are held here until the user returns to such a counter.
/// Application thread only.
final class LastCounter {
  private final RunController run;
  private ClusterSettings last =
      ClusterSettings.of(Rule.PN.defaultNodes()).withDiscovery(new DiscoveryChoice.Embedded(0));

  LastCounter(RunController run) {
    this.run = run;
  }

  /// Must be called before each new cluster starts, because it may replace the counter.
  ClusterSettings setup() {
    if (run.settings().rule().isStateBasedCounter()) {
      last = run.settings().at(run.latest()).withDiscovery(sameServer());
    }
    return last;
  }

  /// Reuses the embedded server's port if it is free, so that external nodes find the new cluster.
  private DiscoveryChoice sameServer() {
    var choice = run.settings().discovery();
    var server = run.latest().environment().discovery();
    return choice instanceof DiscoveryChoice.Embedded && server != null && server.isEmbedded()
        ? new DiscoveryChoice.Embedded(URI.create(server.url()).getPort())
        : choice;
  }
}
