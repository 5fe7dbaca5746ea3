package hearsay.run;

import hearsay.cluster.Cluster;
import hearsay.journal.verdict.Settling;
import hearsay.story.Arrivals;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The moment at which a cluster pauses for a step that comes early: after the step's [Arrivals],
/// and halfway to the next one. Messages that different steps have sent thus keep their order. It
/// comes at the latest when nothing but timeouts is left.
final class EarlyStop implements BooleanSupplier {
  private static final Duration POLL = Duration.ofMillis(1);
  private static final int SKIPS_PER_HOP = 20;

  private final Cluster cluster;
  private final @Nullable Integer arrivals;
  private volatile boolean isNear;
  private volatile boolean isReached;

  private EarlyStop(Cluster cluster, @Nullable Integer arrivals) {
    this.cluster = cluster;
    this.arrivals = arrivals;
  }

  /// Lets a cluster run to that moment, unless it has stopped there. It does not wait.
  static void arm(Cluster cluster, @Nullable Integer arrivals) {
    var stop = new EarlyStop(cluster, arrivals);
    if (!(cluster.clock().isStopped() && stop.hasArrivals())) {
      cluster.time().pauseWhen(stop);
    }
  }

  /// Waits for the pause. After the time `watched`, or once `isUrgent`, it skips time.
  static void await(Cluster cluster, Duration watched, BooleanSupplier isUrgent) {
    var clock = cluster.clock();
    var scheduler = clock.scheduler();
    scheduler.await(() -> clock.isStopped() || isUrgent.getAsBoolean(), watched);
    long skipNanos = Math.max(clock.hopClusterNanos() / SKIPS_PER_HOP, POLL.toNanos());
    long endNanos = scheduler.nanoTime() + GossipWait.HURRY_LIMIT.toNanos();
    while (!scheduler.await(clock::isStopped, POLL)
        && scheduler.nanoTime() < endNanos
        && !Thread.currentThread().isInterrupted()) {
      if (cluster.awaitsOnlyDelays()) {
        clock.advanceTo(clock.nowNanos() + skipNanos);
      }
    }
    cluster.time().pause();
  }

  private boolean hasArrivals() {
    return arrivals != null && Arrivals.sinceLastStep(cluster.journal()) >= arrivals;
  }

  @Override
  public boolean getAsBoolean() {
    var now = cluster.journal().latest();
    if (isReached || Settling.awaitsOnlyTimeouts(now)) {
      return true;
    } else if (isNear || arrivals == null || !hasArrivals()) {
      return false;
    } else if (now.rounds().isOn()) {
      return true; // the next arrival may belong to another round
    }
    var next = Arrivals.nextNanos(now);
    isNear = next.isPresent() || arrivals == Arrivals.AT_ONCE;
    if (isNear) {
      var clock = cluster.clock();
      long gapNanos = next.orElse(clock.nowNanos() + clock.hopClusterNanos()) - clock.nowNanos();
      long halfway = clock.nowNanos() + Math.min(gapNanos, clock.hopClusterNanos()) / 2;
      var _ = clock.at(halfway, () -> isReached = true);
      return gapNanos <= 0;
    }
    return false;
  }
}
