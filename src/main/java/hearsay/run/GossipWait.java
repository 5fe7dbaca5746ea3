package hearsay.run;

import hearsay.cluster.Cluster;
import hearsay.cluster.Engine;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.verdict.Settling;
import java.time.Duration;
import java.util.function.Predicate;

/// Waits for the consequences of a story's steps. All steps share one allowance for slow gossip.
/// Not thread-safe.
public final class GossipWait {
  static final Duration HURRY_LIMIT = Duration.ofSeconds(10);

  /// How long a step waits for earlier messages to cross their sockets, while time stands still.
  static final Duration SENDING_LIMIT = Duration.ofSeconds(2);

  /// How long gossip normally takes at most, apart from [#USUAL_HOPS] message delays.
  private static final Duration USUAL_WAIT = Duration.ofMillis(300);

  private static final int USUAL_HOPS = 15;

  /// The message delays for which rounds keep their pace, so that a recording can show them.
  private static final int WATCHED_ROUND_HOPS = 60;

  /// The message delays for which redundant messages follow the last change.
  static final int TRAILING_HOPS = 2;

  /// The total time that a story may wait beyond what is usual.
  private static final Duration EXTRA_WAIT = Duration.ofSeconds(15);

  /// The real time between two skips, in which the nodes can react.
  private static final Duration SKIP_INTERVAL = Duration.ofMillis(5);

  /// The least cluster time that one skip covers, which is one anti-entropy interval.
  private static final long SKIP_NANOS = 200_000_000L;

  private final long hopNanos;
  private long leftNanos;

  GossipWait(long hopNanos) {
    this(hopNanos, EXTRA_WAIT);
  }

  private GossipWait(long hopNanos, Duration extraWait) {
    this.hopNanos = hopNanos;
    leftNanos = extraWait.toNanos();
  }

  /// Returns whether the condition came true in time.
  static boolean await(Cluster cluster, Predicate<ClusterSnapshot> condition, Duration limit) {
    return cluster
        .settings()
        .host()
        .scheduler()
        .await(() -> condition.test(cluster.journal().latest()), limit);
  }

  /// Lets gossip that the user is watching finish at full speed, and the nodes log it. It gives up
  /// on gossip that takes long, as it may on a link that loses almost everything.
  public static void hurry(Cluster cluster) {
    cluster.finishJoining();
    if (cluster.startups().isAnyReplaying()) {
      cluster.startups().finish();
    }
    hurryGossip(cluster);
    cluster.flushLogs();
  }

  private static void hurryGossip(Cluster cluster) {
    var before = cluster.journal().latest();
    if (Settling.isPlayedOut(before)) {
      return;
    }
    if (before.rounds().isOn()) {
      cluster.rounds().finishGossip();
      return;
    }
    var time = cluster.time();
    long hopNanos = Math.min(before.hopNanos(), cluster.clock().hopClusterNanos());
    time.setHopNanos(hopNanos);
    time.resume();
    var wait = new GossipWait(hopNanos, HURRY_LIMIT.minus(usualWait(hopNanos)));
    if (!await(cluster, GossipWait::isOver, usualWait(hopNanos))) {
      wait.skipUntilOver(cluster);
    }
    time.setHopNanos(before.hopNanos());
    if (before.isPaused()) {
      time.pause();
    }
  }

  /// Returns whether the cluster is paused. If so, it first waits until the messages that were sent
  /// have crossed their sockets, because a crash would race with them.
  static boolean awaitHeld(Cluster cluster) {
    boolean isPaused = cluster.clock().isStopped();
    if (isPaused) {
      await(cluster, _ -> cluster.awaitsOnlyDelays(), SENDING_LIMIT);
    }
    return isPaused;
  }

  /// Waits until gossip that nobody is watching has settled, or a rule has failed. Returns false if
  /// that takes too long.
  boolean settle(Cluster cluster) {
    await(cluster, _ -> !cluster.isJoining(), usualWait(hopNanos));
    cluster.finishJoining();
    if (cluster.rounds().isOn()) {
      await(cluster, Settling::isSettled, Duration.ofNanos(WATCHED_ROUND_HOPS * hopNanos));
      cluster.rounds().finishGossip();
      var end = cluster.journal().latest();
      if (Settling.isGossipOver(end) && !end.rounds().calls().isEmpty()) {
        // Otherwise a recording would show the outcome for no time at all.
        await(cluster, _ -> false, Duration.ofNanos(TRAILING_HOPS * hopNanos));
      }
      return !isOutOfRounds(end);
    }

    await(cluster, _ -> !cluster.startups().isAnyReplaying(), usualWait(hopNanos));
    if (await(cluster, GossipWait::isOver, usualWait(hopNanos))) {
      // Otherwise the next step could lose redundant messages, whose crosses clutter a diagram.
      await(
          cluster,
          now -> now.flights().size() == now.waiting().size(),
          Duration.ofNanos(TRAILING_HOPS * hopNanos));
      return true;
    }
    return skipUntilOver(cluster);
  }

  private static Duration usualWait(long hopNanos) {
    return USUAL_WAIT.plusNanos(USUAL_HOPS * hopNanos);
  }

  private boolean skipUntilOver(Cluster cluster) {
    var scheduler = cluster.settings().host().scheduler();
    long endNanos = scheduler.nanoTime() + leftNanos;
    while (!await(cluster, GossipWait::isOver, SKIP_INTERVAL)) {
      leftNanos = endNanos - scheduler.nanoTime();
      if (leftNanos < 0 || Thread.currentThread().isInterrupted()) {
        return false;
      }
      skip(cluster);
    }
    return true;
  }

  /// Whether [#hurry] would have nothing to finish. It does not block.
  static boolean isPlayedOut(Engine engine) {
    return !(engine instanceof Cluster cluster && cluster.isJoining())
        && Settling.isPlayedOut(engine.journal().latest());
  }

  static boolean isOver(ClusterSnapshot now) {
    return Settling.isPlayedOut(now) || !now.ruleFaults().isEmpty();
  }

  static boolean isOutOfRounds(ClusterSnapshot end) {
    return end.rounds().isAtLimit() && !Settling.isGossipOver(end);
  }

  /// Skips cluster time while gossip waits for a slow or lossy link, or a request for its timeout.
  /// It never hastens the timeout of a request that could be answered.
  private static void skip(Cluster cluster) {
    var now = cluster.journal().latest();
    boolean canBeAnswered =
        now.requests().waiting().stream()
            .anyMatch(it -> !now.withoutQuorum(it.required()).contains(it.node()));
    if (!canBeAnswered) {
      long nextNanos =
          now.flights().values().stream()
              .filter(it -> !it.waits() && now.wouldChangeReceiver(it))
              .mapToLong(InFlightMessage::dueNanos)
              .min()
              .orElse(0);
      cluster.clock().advanceTo(Math.max(nextNanos, cluster.nowNanos() + SKIP_NANOS));
    }
  }
}
