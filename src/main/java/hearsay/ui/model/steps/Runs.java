package hearsay.ui.model.steps;

import hearsay.cluster.ClusterFactory;
import hearsay.cluster.Replay;
import hearsay.journal.analysis.ManualRun;
import hearsay.journal.event.Step;
import hearsay.ui.model.command.RunningCluster;
import java.util.List;

/// The manual runs of the main cluster and of any comparison cluster, in that order. It is empty
/// while delivery is automatic.
record Runs(List<ManualRun> sides) {
  Runs {
    sides = List.copyOf(sides);
  }

  static Runs of(RunningCluster running) {
    return new Runs(
        running.engines().stream().flatMap(it -> ManualRun.of(it.journal()).stream()).toList());
  }

  int mainSize() {
    return sides.isEmpty() ? 0 : sides.getFirst().moves().size();
  }

  boolean hasMoves() {
    return longest() > 0;
  }

  private int longest() {
    return sides.stream().mapToInt(run -> run.moves().size()).max().orElse(0);
  }

  /// Returns the user's latest move, which must exist. One side may have refused it, and then has
  /// fewer moves.
  Step latest() {
    return sides.stream()
        .filter(run -> run.moves().size() == longest())
        .findFirst()
        .orElseThrow()
        .moves()
        .getLast()
        .move();
  }

  /// Returns the runs without the latest move, on each side that made it.
  Runs withoutLatest() {
    var latest = latest();
    return new Runs(
        sides.stream()
            .map(
                run ->
                    !run.moves().isEmpty() && isSame(run.moves().getLast().move(), latest)
                        ? run.first(run.moves().size() - 1)
                        : run)
            .toList());
  }

  /// Whether two moves come from one command. Receivers and links differ between topologies.
  private static boolean isSame(Step one, Step other) {
    if (one instanceof Step.Update a && other instanceof Step.Update b) {
      return a.node().equals(b.node())
          && a.operation().equals(b.operation())
          && java.util.Objects.equals(a.timeMillis(), b.timeMillis());
    }
    if (one instanceof Step.Send a && other instanceof Step.Send b) {
      return a.node().equals(b.node());
    }
    return one.equals(other) || (one instanceof Step.SetFaults && other instanceof Step.SetFaults);
  }

  /// Returns for each side a factory that plays its run again, at the given message delay.
  List<ClusterFactory> replays(long hopNanos) {
    return sides.stream().map(run -> Replay.after(run, hopNanos)).toList();
  }
}
