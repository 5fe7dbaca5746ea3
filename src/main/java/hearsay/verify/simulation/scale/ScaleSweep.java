package hearsay.verify.simulation.scale;

import static hearsay.base.contract.Contract.require;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.stream.IntStream;

/// An experiment that measures rumour spreading at ascending cluster sizes.
public record ScaleSweep(List<Integer> sizes, long seed) {
  /// The smallest cluster in which each node's eight neighbours can be chosen at random.
  public static final int MIN_NODES = 10;

  public static final int MAX_NODES = 1_000_000;

  /// The heap space to allow per node. It covers messages in flight and a safety margin.
  public static final long BYTES_PER_NODE = 7_000;

  /// The total number of nodes to simulate for each cluster size. Small clusters are simulated
  /// repeatedly to approach this total.
  private static final int NODES_IN_ALL_RUNS = 10_000;

  private static final int MAX_RUNS = 20;

  /// The equivalent of `NODES_IN_ALL_RUNS` for [UniformGossip], which is much cheaper to run.
  private static final int NODES_IN_ALL_BLIND_RUNS = 500_000;

  private static final int MAX_BLIND_RUNS = 1_000;

  /// Divided by √n, the number of runs of gossip in rounds: 160 on 100 nodes, and one on a million.
  private static final int GOSSIP_RUNS_FACTOR = 1_600;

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
      double each = (double) size / Dissemination.values().length;
      found.accept(measure(size, workers, part -> progress.accept((before + part * each) / all)));
      done += size;
    }
    progress.accept(1);
  }

  /// Measures one size. `progress` rises by 1 for each strategy.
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
    double all = (double) runs * nodes;
    var rounds = new EnumMap<>(Map.of(Dissemination.HEARSAY, hops / runs));
    var messages = new EnumMap<>(Map.of(Dissemination.HEARSAY, deltas / all));
    for (var strategy : List.of(Dissemination.PUSH_PULL, Dissemination.PUSH, Dissemination.PULL)) {
      int measured = rounds.size();
      Runnable task =
          () -> {
            var means = gossip(strategy, nodes, part -> progress.accept(measured + part));
            rounds.put(strategy, means.rounds());
            messages.put(strategy, means.messages());
          };
      workers.run(List.of(task)); // which throws if the sweep was cancelled
    }
    return new ScalePoint(
        nodes, rounds, messages, nextDeltas / all, bytes / all, blindShare(nodes, random));
  }

  private GossipMeans gossip(Dissemination strategy, int nodes, DoubleConsumer progress) {
    int runs = (int) (GOSSIP_RUNS_FACTOR / Math.sqrt(nodes));
    return new GossipSimulation(strategy.mode(), nodes, 0)
        .means(
            seed,
            runs,
            (run, _, informed) -> progress.accept((run - 1 + (double) informed / nodes) / runs));
  }

  private static double blindShare(int nodes, SplittableRandom random) {
    var blind = new UniformGossip(nodes, random);
    return IntStream.range(0, Math.clamp(NODES_IN_ALL_BLIND_RUNS / nodes, 1, MAX_BLIND_RUNS))
        .map(_ -> blind.reachesAll(ScalePoint.BLIND_FANOUT) ? 1 : 0)
        .average()
        .orElseThrow();
  }
}
