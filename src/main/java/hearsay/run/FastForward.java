package hearsay.run;

import hearsay.cluster.Cluster;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// Lets the gossip of a step happen at its usual pace in cluster time, but skips the real time in
/// which every node only waits. The messages keep their delays, so a player can show them moving.
final class FastForward {
  /// The real time that the gossip of one step may take.
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /// How long a skip waits for busy nodes and sockets.
  private static final Duration BUSY_LIMIT = Duration.ofSeconds(1);

  /// A timer fires late by at most one skip. On a very slow link, the skips grow with the wait.
  private static final int SKIPS_PER_HOP = 20;

  private static final int SKIPS_PER_WAIT = 200;

  private static final int IDLE_SKIPS_PER_HOP = 3;

  /// The message delays that pass before a scene's first step, and after each step has settled.
  private static final int INTRODUCTION_HOPS = 25;

  private static final int READING_HOPS = 3;

  private FastForward() {}

  /// Like [GossipWait#settle], for a cluster that has a message delay.
  static boolean settle(Cluster cluster) {
    if (cluster.isJoining() && !skipUntil(cluster, _ -> !cluster.isJoining(), SKIPS_PER_HOP)) {
      return false;
    }
    if (cluster.rounds().isOn()) {
      cluster.rounds().finishGossip();
      return !GossipWait.isOutOfRounds(cluster.journal().latest());
    }
    if (!skipUntil(cluster, GossipWait::isOver, SKIPS_PER_HOP)) {
      return false;
    }
    idle(cluster, READING_HOPS);
    return true;
  }

  /// Lets anti-entropy open the connections of a new cluster, as it does while a presenter speaks.
  static void introduce(Cluster cluster) {
    idle(cluster, INTRODUCTION_HOPS);
  }

  /// Skips `hops` message delays, then waits briefly for messages in flight. Otherwise the next
  /// step could drop them, and their crosses would clutter a diagram.
  private static void idle(Cluster cluster, int hops) {
    long hopNanos = cluster.clock().hopClusterNanos();
    long earliest = cluster.nowNanos() + hops * hopNanos;
    long latest = earliest + GossipWait.TRAILING_HOPS * hopNanos;
    var _ =
        skipUntil(
            cluster,
            now ->
                now.isManual()
                    || now.rounds().isOn()
                    || cluster.nowNanos()
                        >= (now.flights().size() == now.waiting().size() ? earliest : latest),
            IDLE_SKIPS_PER_HOP);
  }

  private static boolean skipUntil(
      Cluster cluster, Predicate<ClusterSnapshot> condition, int skipsPerHop) {
    var clock = cluster.clock();
    var scheduler = clock.scheduler();
    long endNanos = scheduler.nanoTime() + LIMIT.toNanos();
    long startNanos = clock.nowNanos();
    while (scheduler.nanoTime() < endNanos && !Thread.currentThread().isInterrupted()) {
      scheduler.await(cluster::awaitsOnlyDelays, BUSY_LIMIT);
      if (condition.test(cluster.journal().latest())) {
        return true;
      }
      long now = clock.nowNanos();
      long next =
          now
              + Math.max(
                  clock.hopClusterNanos() / skipsPerHop, (now - startNanos) / SKIPS_PER_WAIT);
      var reached = new CompletableFuture<Boolean>();
      var _ = clock.at(next, () -> reached.complete(true));
      clock.advanceTo(next);
      scheduler.await(reached, BUSY_LIMIT);
    }
    return false;
  }
}
