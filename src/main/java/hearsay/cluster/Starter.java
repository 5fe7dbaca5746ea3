package hearsay.cluster;

import java.io.IOException;

/// Starts clusters of one engine.
@FunctionalInterface
public interface Starter {
  /// @throws IOException if its nodes can't be started; the message says why
  Engine start(ClusterSettings settings) throws IOException;

  /// Starts the nodes of a cluster again, as they are by then, and with its steps to undo.
  static Starter resuming(Engine old) {
    return settings -> {
      var heir = Cluster.fork(old.journal().latest(), settings);
      old.steps().passTo(heir.steps());
      return heir;
    };
  }
}
