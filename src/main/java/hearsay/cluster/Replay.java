package hearsay.cluster;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.journal.Journal;
import hearsay.journal.analysis.ManualRun;
import hearsay.journal.event.Topology;
import java.io.IOException;
import java.util.List;

/// Plays the moves of a manual run on another cluster. This is how a move is undone, since a node
/// cannot forget an update, and how two rules are compared under the same moves.
public final class Replay {

  /// How long ago the replayed moves seem, in real time, so that no card marks them as recent.
  private static final long AGE_NANOS = 5_000_000_000L;

  private Replay() {}

  /// Returns a factory whose clusters have played the run a while ago, and go on at the given
  /// message delay.
  public static ClusterFactory after(ManualRun run, long hopNanos) {
    return settings -> {
      var cluster = start(run, settings);
      cluster.time().setHopNanos(hopNanos);
      var clock = cluster.clock();
      clock.advanceTo(clock.nowNanos() + (long) (AGE_NANOS * clock.pace().rate()));
      return cluster;
    };
  }

  /// Starts a cluster with manual delivery and plays the run on it. The caller must close it.
  ///
  /// @param base the settings that [Cluster#resume] takes from it. It also chooses the rule if the
  ///   run [starts new][ManualRun#startsNew].
  /// @throws IllegalArgumentException if the run is not repeatable or a move is not possible
  /// @throws IOException if a node cannot be started
  public static Cluster start(ManualRun run, ClusterSettings base) throws IOException {
    if (!run.isRepeatable()) {
      throw CommandRefusal.because("refused.manual.replay");
    }
    var start = run.start();
    var cluster =
        run.startsNew()
            ? Cluster.start(
                base.withNodes(start.replicaCount())
                    .withTopology(Topology.parse(start.topology()))
                    .withConsistency(start.consistency())
                    .withManual(true))
            : Cluster.resume(Journal.recorded(start, List.of()), start.position(), base);
    try {
      cluster.setAmnesia(start.environment().isAmnesiac());
      for (var made : run.moves()) {
        var _ = StepRunner.perform(cluster, made.move());
      }
      return cluster;
    } catch (IOException | RuntimeException failed) {
      cluster.close();
      throw failed;
    }
  }
}
