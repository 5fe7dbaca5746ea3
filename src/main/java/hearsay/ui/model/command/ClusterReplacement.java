package hearsay.ui.model.command;

import hearsay.cluster.Engine;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.concurrent.Callable;

/// An operation that replaces the running clusters. It is rolled back if the new cluster fails to
/// start.
final class ClusterReplacement {
  private final List<Engine> old;
  private volatile ClusterSnapshot beforeShutdown = ClusterSnapshot.EMPTY;

  /// Prepares to replace the clusters in `old`. The main cluster must be first in the list.
  ClusterReplacement(List<Engine> old) {
    this.old = List.copyOf(old);
  }

  /// Stops the old clusters and starts the new one. This method blocks, so it must not run on the
  /// application thread.
  Engine start(Callable<Engine> starting) throws Exception {
    if (!old.isEmpty()) {
      beforeShutdown = old.getFirst().journal().latest();
    }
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

  /// The old cluster's state before its shutdown, or `seen` if updates were made during the
  /// shutdown.
  ClusterSnapshot finalSnapshot(ClusterSnapshot seen) {
    var isOnlyRetiring =
        seen.position() > beforeShutdown.position()
            && seen.operations().equals(beforeShutdown.operations());
    return isOnlyRetiring ? beforeShutdown : seen;
  }
}
