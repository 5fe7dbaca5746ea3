package hearsay.cluster;

import hearsay.cluster.member.ForkPoint;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.analysis.ManualRun;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.io.IOException;

/// A factory that starts clusters of the built-in engine or of a third-party engine.
@FunctionalInterface
public interface ClusterFactory {
  Engine start(ClusterSettings settings) throws IOException;

  /// Returns a factory that forks the latest state of a cluster and keeps its undo history and the
  /// messages that wait for the user.
  static ClusterFactory resuming(Engine old) {
    return settings -> {
      var latest = old.journal().latest().withClockAtLeast(old.nextClockMillis());
      var run = ManualRun.leadingToWaitingMessages(old.journal(), latest);
      if (run.isPresent()) {
        return Replay.start(run.get(), settings);
      }
      var successor = Cluster.fork(latest, settings);
      old.steps().copyHistoryTo(successor.steps());
      return successor;
    };
  }

  /// Returns a factory that forks a cluster from an earlier snapshot. PN-counters without an
  /// injected bug get new replica IDs. With the old IDs, an external node could mistake new updates
  /// for ones it has already seen.
  static ClusterFactory branching(ClusterSnapshot snapshot) {
    return settings -> Cluster.fork(ForkPoint.withNewIncarnations(snapshot), settings);
  }
}
