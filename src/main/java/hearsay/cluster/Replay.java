package hearsay.cluster;

import hearsay.journal.Journal;
import hearsay.journal.event.Topology;
import hearsay.journal.steps.StepLog;
import java.io.IOException;

/// Repeats the steps of a manual run on a fresh cluster, so that two rules can be compared under
/// the same steps.
public final class Replay {
  /// How long ago the replayed steps seem, in real time, so that no card marks them as recent.
  private static final long AGE_NANOS = 5_000_000_000L;

  private Replay() {}

  /// Whether the journal has the whole run, and the user has moved every message with an update.
  public static boolean isRepeatable(Journal journal) {
    var manualSince = journal.latest().environment().manualSince();
    var steps = StepLog.of(journal);
    return manualSince != null
        && journal.begin() == 0
        && steps.stream()
            .allMatch(it -> it.begin() >= manualSince || it.step().updates().isEmpty());
  }

  /// Returns a factory whose clusters have taken the journal's steps a while ago.
  public static ClusterFactory of(Journal journal) {
    var steps = StepLog.of(journal);
    var start = journal.snapshotAt(steps.isEmpty() ? journal.end() : steps.getFirst().begin());
    return settings -> {
      var cluster =
          Cluster.start(
              settings
                  .withNodes(start.replicaCount())
                  .withTopology(Topology.parse(start.topology()))
                  .withManual(start.isManual()));
      try {
        for (var taken : steps) {
          var _ = StepRunner.perform(cluster, taken.step());
        }
      } catch (IOException | RuntimeException failed) {
        cluster.close();
        throw failed;
      }
      var clock = cluster.clock();
      clock.advanceTo(clock.nowNanos() + (long) (AGE_NANOS * clock.pace().rate()));
      return cluster;
    };
  }
}
