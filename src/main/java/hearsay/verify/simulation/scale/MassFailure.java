package hearsay.verify.simulation.scale;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// The result of killing many nodes simultaneously, as in the evaluation of HyParView and Plumtree
/// (Leitão, Pereira, Rodrigues: Epidemic Broadcast Trees, 2007, section 5).
///
/// @param percent the percentage of nodes killed
/// @param first how far the first rumour after the failure spread without anti-entropy
/// @param repaired how far that rumour had spread after up to [#REPAIR_NANOS] of anti-entropy
/// @param last how far the last of the [#RUMOURS] rumours spread without anti-entropy
public record MassFailure(int percent, Reach first, Reach repaired, Reach last) {
  /// The cluster size used in the Plumtree paper.
  public static final int NODES = 10_000;

  /// Number of Hamiltonian cycles in the peer graph, giving 36 peers per node (Plumtree uses 35).
  private static final int CYCLES = 18;

  /// The number of rumours sent before the nodes are killed. The same number is sent afterwards.
  public static final int RUMOURS = 10;

  /// Time between rumours, long enough for one to spread before the next starts.
  private static final long PAUSE_NANOS = 1_000_000_000L;

  /// Time allowed for anti-entropy to deliver a rumour to every survivor that has a live peer.
  private static final long REPAIR_NANOS = 60_000_000_000L;

  /// Returns whether every survivor eventually received the first rumour.
  public boolean isRepaired() {
    return repaired.reached() == repaired.nodes();
  }

  /// Returns percentages that start at `from` and increase in steps of ten. The last is always
  /// `to`.
  public static List<Integer> percents(int from, int to) {
    return IntStream.concat(IntStream.iterate(from, it -> it < to, it -> it + 10), IntStream.of(to))
        .boxed()
        .toList();
  }

  /// Runs the experiment. `percent` is the percentage of nodes to kill, from 1 to 99.
  public static MassFailure run(int percent, int nodes, long seed, Workers workers) {
    var simulation =
        new ScaleSimulation(nodes, CYCLES, new SplittableRandom(seed).nextLong(), workers);
    for (int i = 0; i < RUMOURS; i++) {
      simulation.broadcast(reached -> {});
      simulation.runFor(PAUSE_NANOS);
    }
    simulation.kill(nodes * percent / 100);
    var first = simulation.broadcast(reached -> {});
    var repaired = simulation.repair(REPAIR_NANOS);
    var last = first;
    for (int i = 1; i < RUMOURS; i++) {
      simulation.runFor(PAUSE_NANOS);
      last = simulation.broadcast(reached -> {});
    }
    return new MassFailure(percent, first, repaired, last);
  }
}
