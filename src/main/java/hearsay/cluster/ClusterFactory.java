package hearsay.cluster;

import hearsay.cluster.settings.ClusterSettings;
import java.io.IOException;

/// A factory that starts clusters of the built-in engine or of a third-party engine.
@FunctionalInterface
public interface ClusterFactory {
  Engine start(ClusterSettings settings) throws IOException;
}
