package hearsay.verify.simulation.scale;

import static hearsay.base.contract.Contract.require;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/// An experiment that measures rumour spreading at ascending cluster sizes.
public record ScaleSweep(List<Integer> sizes, long seed) {
  /// The smallest cluster in which each node's eight neighbours can be chosen at random.
  public static final int MIN_NODES = 10;

  public static final int MAX_NODES = 1_000_000;

  /// The heap space to allow per node. It covers messages in flight and a safety margin.
  public static final long BYTES_PER_NODE = 6_000;

  /// The total number of nodes to simulate for each cluster size. Small clusters are simulated
  /// repeatedly to approach this total.
  private static final int NODES_IN_ALL_RUNS = 10_000;

  private static final int MAX_RUNS = 20;

  /// The equivalent of `NODES_IN_ALL_RUNS` for uniform random gossip, which is much cheaper to run.
  private static final int NODES_IN_ALL_BLIND_RUNS = 500_000;

  private static final int MAX_BLIND_RUNS = 1_000;

  public ScaleSweep {
    sizes = List.copyOf(sizes);
    require(
        sizes.stream().allMatch(size -> size >= MIN_NODES && size <= MAX_NODES),
        "cluster sizes must be between 10 and 1,000,000 nodes");
  }

  /// Creates a sweep with logarithmically spaced sizes: 10, 30, 100 and so on.
  public static ScaleSweep between(int least, int most, long seed) {
    var sizes = new ArrayList<Integer>();
    sizes.add(least);
    for (int power = MIN_NODES; power < most; power *= 10) {
      IntStream.of(power, 3 * power)
          .filter(size -> size > least && size < most)
          .forEach(sizes::add);
    }
    if (most > least) {
      sizes.add(most);
    }
    return new ScaleSweep(sizes, seed);
  }

  /// Measures each size in turn and passes the result to `found`.
  ///
  /// @param progress receives values from 0 to 1; may throw to cancel
  public void run(Workers workers, Consumer<ScalePoint> found, DoubleConsumer progress) {
    double all = sizes.stream().mapToDouble(size -> size).sum();
    double done = 0;
    for (int size : sizes) {
      double before = done;
      found.accept(measure(size, workers, part -> progress.accept((before + part * size) / all)));
      done += size;
    }
    progress.accept(1);
  }

  private ScalePoint measure(int nodes, Workers workers, DoubleConsumer progress) {
    int runs = Math.clamp(NODES_IN_ALL_RUNS / nodes, 1, MAX_RUNS);
    var random = new SplittableRandom(seed);
    double hops = 0;
    double deltas = 0;
    double nextDeltas = 0;
    double bytes = 0;
    for (int run = 0; run < runs; run++) {
      double before = (double) run / runs;
      var simulation = new ScaleSimulation(nodes, ScalePoint.LINKS / 2, random.nextLong(), workers);
      var first =
          simulation.broadcast(
              reached -> progress.accept(before + (0.3 + 0.5 * reached / nodes) / runs));
      var next =
          simulation.broadcast(
              reached -> progress.accept(before + (0.8 + 0.2 * reached / nodes) / runs));
      hops += first.lastHop();
      deltas += first.deltas();
      nextDeltas += next.deltas();
      bytes += first.bytes();
    }
    var rounds = new EnumMap<Dissemination, Double>(Dissemination.class);
    rounds.put(Dissemination.HEARSAY, hops / runs);
    var blind = new UniformGossip(nodes, random);
    rounds.put(Dissemination.PUSH_PULL, meanOfBlind(nodes, () -> blind.rounds(true)));
    rounds.put(Dissemination.PUSH, meanOfBlind(nodes, () -> blind.rounds(false)));
    double all = (double) runs * nodes;
    return new ScalePoint(
        nodes,
        rounds,
        deltas / all,
        nextDeltas / all,
        bytes / all,
        meanOfBlind(nodes, () -> blind.reachesAll(ScalePoint.BLIND_FANOUT) ? 1 : 0));
  }

  private static double meanOfBlind(int nodes, IntSupplier run) {
    return IntStream.range(0, Math.clamp(NODES_IN_ALL_BLIND_RUNS / nodes, 1, MAX_BLIND_RUNS))
        .map(_ -> run.getAsInt())
        .average()
        .orElseThrow();
  }
}
