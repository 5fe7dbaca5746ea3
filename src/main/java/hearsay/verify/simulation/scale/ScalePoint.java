package hearsay.verify.simulation.scale;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/// The measurements for one cluster size. For small clusters, they are averaged over several runs.
///
/// @param rounds the rounds needed to reach every node or, for Hearsay, the hops on the longest
///   path
/// @param messages the calls and replies per node or, for Hearsay, the deltas of the first rumour
/// @param nextDeltas the deltas per node for the second rumour, which uses the broadcast tree
/// @param bytes the number of bytes sent per node while the first rumour spread
/// @param blindShare the fraction of runs in which a fanout of [#BLIND_FANOUT] reached every node
public record ScalePoint(
    int nodes,
    Map<Dissemination, Double> rounds,
    Map<Dissemination, Double> messages,
    double nextDeltas,
    double bytes,
    double blindShare) {
  /// Number of neighbours per node.
  public static final int LINKS = 8;

  public static final int BLIND_FANOUT = 3;

  /// The number of rounds by which a measurement may differ from the theoretical value. The theory
  /// is exact only in the limit of large clusters.
  private static final double TOLERANCE_ROUNDS = 1;

  public ScalePoint {
    rounds = Map.copyOf(rounds);
    messages = Map.copyOf(messages);
  }

  /// Returns the probability that forwarding to [#BLIND_FANOUT] random peers reaches every node
  /// (Kermarrec, Massoulié, Ganesh: Probabilistic reliable dissemination in large-scale systems,
  /// 2003).
  public static double blindTheory(int nodes) {
    return Math.exp(-nodes * Math.exp(-BLIND_FANOUT));
  }

  public double rounds(Dissemination strategy) {
    return rounds.getOrDefault(strategy, Double.NaN);
  }

  public double messages(Dissemination strategy) {
    return messages.getOrDefault(strategy, Double.NaN);
  }

  public boolean matchesTheory(Dissemination strategy) {
    return Math.abs(rounds(strategy) - strategy.theory(nodes)) <= TOLERANCE_ROUNDS;
  }

  /// Returns the smallest cluster size at and above which all results match the theoretical values.
  /// `points` must be sorted by size.
  public static OptionalInt matchesTheoryFrom(List<ScalePoint> points, Dissemination strategy) {
    var from = OptionalInt.empty();
    for (var point : points.reversed()) {
      if (!point.matchesTheory(strategy)) {
        break;
      }
      from = OptionalInt.of(point.nodes());
    }
    return from;
  }
}
