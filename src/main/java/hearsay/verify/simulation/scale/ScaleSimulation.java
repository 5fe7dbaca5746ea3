package hearsay.verify.simulation.scale;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.ActorId;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.ToLongFunction;

/// A simulation of up to a million nodes in virtual time. All messages have the same latency, so
/// only the messages sent in the previous hop need to be queued. This keeps the memory use low
/// enough for a laptop. Results do not depend on the number of threads.
final class ScaleSimulation {
  /// Latency of every message, typical of a data centre and far below the anti-entropy interval.
  static final long HOP_NANOS = 1_000_000L;

  /// The index of the node that makes all updates and is never killed.
  private static final int ORIGIN = 0;

  /// A broadcast is considered finished when no delta has been sent for this many hops. This period
  /// is longer than a node's batching delay.
  private static final int QUIET_HOPS = 25;

  private final List<Shard> shards = new ArrayList<>();
  private final Workers workers;
  private final SplittableRandom random;
  private DeliveryTracker tracker;
  private int alive;
  private long nowNanos;
  private long broadcastNanos;
  private long broadcasts;

  /// Starts the nodes, each with about `2 * cycles` peers, and delivers their initial messages.
  ScaleSimulation(int nodes, int cycles, long seed, Workers workers) {
    require(nodes > 1, "a simulation needs at least two nodes");
    this.workers = workers;
    random = new SplittableRandom(seed);
    alive = nodes;
    int count = (nodes + Shard.MAX_NODES - 1) / Shard.MAX_NODES;
    var addresses = new Addresses(nodes);
    for (int first = 0; first < nodes; first += Shard.MAX_NODES) {
      int size = Math.min(Shard.MAX_NODES, nodes - first);
      shards.add(new Shard(first, size, count, addresses, random.split()));
    }
    var graph = new PeerGraph(nodes, cycles, random.split());
    all(shard -> shard.start(graph));
    tracker = new DeliveryTracker(nodes, ORIGIN, origin(), broadcasts);
    hop();
    hop();
  }

  /// Increments the origin node's counter and runs until nodes stop forwarding the update.
  ///
  /// @param progress receives the number of nodes reached after each hop
  Reach broadcast(IntConsumer progress) {
    broadcasts++;
    broadcastNanos = nowNanos;
    tracker = new DeliveryTracker(tracker.nodes(), ORIGIN, origin(), broadcasts);
    shards.forEach(Shard::resetTraffic);
    shards.getFirst().operate(ORIGIN);
    int quiet = 0;
    while (quiet == 0 || (quiet < QUIET_HOPS && tracker.count() < alive)) {
      long before = sum(traffic -> traffic.deltas);
      hop();
      quiet = sum(traffic -> traffic.deltas) == before ? quiet + 1 : 0;
      progress.accept(tracker.count());
    }
    return reach();
  }

  /// Runs until anti-entropy has delivered the update to every live node, or the time limit passes.
  Reach repair(long limitNanos) {
    long endNanos = nowNanos + limitNanos;
    while (nowNanos < endNanos && tracker.count() < alive) {
      hop();
    }
    return reach();
  }

  void runFor(long nanos) {
    for (long endNanos = nowNanos + nanos; nowNanos < endNanos; ) {
      hop();
    }
  }

  void kill(int count) {
    require(count < alive, "at least one node must survive");
    for (int left = count; left > 0; ) {
      int node = random.nextInt(ORIGIN + 1, tracker.nodes());
      left -= shard(node).kill(node) ? 1 : 0;
    }
    alive -= count;
  }

  private Reach reach() {
    return new Reach(
        alive,
        tracker.count(),
        tracker.lastHop(),
        sum(traffic -> traffic.deltas),
        sum(traffic -> traffic.bytes),
        nowNanos - broadcastNanos);
  }

  private long sum(ToLongFunction<Traffic> figure) {
    return shards.stream().map(Shard::traffic).mapToLong(figure).sum();
  }

  private ActorId origin() {
    return shards.getFirst().actor(ORIGIN);
  }

  private Shard shard(int node) {
    return shards.get(node / Shard.MAX_NODES);
  }

  private void hop() {
    nowNanos += HOP_NANOS;
    shards.forEach(shard -> shard.beginHop(nowNanos));
    all(shard -> shard.hop(shards, tracker));
  }

  private void all(Consumer<Shard> work) {
    workers.run(shards.stream().<Runnable>map(shard -> () -> work.accept(shard)).toList());
  }
}
