package hearsay.cluster;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.analysis.ManualRun;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Move;
import hearsay.journal.event.Topology;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;

/// Plays the moves of a manual run on another cluster. This is how a move is undone, since a node
/// cannot forget an update, and how two rules are compared under the same moves.
public final class Replay {
  private static final Texts TEXTS = Texts.of(Replay.class);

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
  /// @param base the settings that [Cluster#fork] takes from it. It also chooses the rule if the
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
            : Cluster.fork(start, base);
    try {
      cluster.setAmnesia(start.environment().isAmnesiac());
      for (var made : run.moves()) {
        play(cluster, made.move());
      }
      return cluster;
    } catch (IOException | RuntimeException failed) {
      cluster.close();
      throw failed;
    }
  }

  /// Makes one move on a cluster with manual delivery, and returns when its effects are in the
  /// journal. An update that the node refuses shows only there.
  ///
  /// @throws IllegalArgumentException if the move is not possible
  /// @throws IOException if a node cannot be started
  public static void play(Cluster cluster, Move move) throws IOException {
    switch (move) {
      case Move.Stored stored -> cluster.manual().play(stored);
      case Move.Read(var node) -> {
        var _ = cluster.read(node);
      }
      case Move.Crash(var node) -> cluster.crash(node);
      case Move.Restart(var node) -> cluster.restart(node);
      case Move.Join _ -> cluster.addNode();
      case Move.Leave(var node) -> cluster.removeNode(node);
      case Move.Configure(var events) -> configure(cluster, events);
    }
  }

  private static void configure(Cluster cluster, List<JournalEvent> events) {
    var faults = new HashMap<Link, LinkFaults>();
    for (var event : events) {
      switch (event) {
        case JournalEvent.LinkFaultsChanged(var link, var changed) -> faults.put(link, changed);
        case JournalEvent.ConsistencyChanged(var levels) -> cluster.setConsistency(levels);
        case JournalEvent.ClockChanged(var node, long offset) ->
            cluster.setClockOffset(node, offset);
        case JournalEvent.TopologyChanged(var text, _) -> cluster.setTopology(Topology.parse(text));
        case JournalEvent.AmnesiaChanged(boolean isOn) -> cluster.setAmnesia(isOn);
        default -> throw new IllegalArgumentException(event + " is not a setting");
      }
    }
    faults.keySet().retainAll(cluster.links()); // external nodes do not follow
    if (!faults.isEmpty()) {
      cluster.steps().setFaults(faults, TEXTS.get("manual.links"));
    }
  }
}
