package hearsay.ui.model.command;

import hearsay.cluster.Engine;
import java.util.List;
import java.util.concurrent.Callable;

/// An operation that replaces the running clusters. It is rolled back if the new cluster fails to
/// start.
final class ClusterReplacement {
  private ClusterReplacement() {}

  /// Retires the old clusters, the main one first, and starts the new one. This method blocks, so
  /// it must not run on the application thread.
  static Engine start(List<Engine> old, Callable<Engine> starting) throws Exception {
    old.forEach(Engine::retire);
    try {
      return starting.call();
    } catch (Exception e) {
      // Restore the twin first, because it has no server whose port may have been taken.
      for (var engine : old.reversed()) {
        engine.reactivate();
      }
      throw e;
    }
  }
}
