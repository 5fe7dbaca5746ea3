package hearsay.cluster;

import hearsay.cluster.clock.ClusterClock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A time step shared by several paused clusters. Each cluster runs for the same length of time, so
/// that their propagation speeds can be compared. The step ends as soon as a message changes a
/// replica in any cluster. Thread-safe.
public final class Lockstep {
  /// Extra time at the end of a step, as a fraction of the message delay. The extra time lets
  /// messages that were sent together arrive in the same step.
  private static final double GRACE_HOPS = 0.125;

  private final List<Engine> clusters;

  /// Length of the step in cluster time, set by the first cluster to finish.
  private final CompletableFuture<Long> lengthNanos = new CompletableFuture<>();

  private @Nullable Boolean shouldRun;

  /// Creates a time step for `clusters`, which must all have the same message delay. Pass the new
  /// instance to [TimeControl#step] of each cluster.
  public Lockstep(List<Engine> clusters) {
    this.clusters = List.copyOf(clusters);
  }

  /// Returns whether any cluster has an update to spread. The first result is cached so that all
  /// clusters get the same answer, even if one converges before another begins its step.
  synchronized boolean shouldRun() {
    if (shouldRun == null) {
      shouldRun = canPropagate();
    }
    return shouldRun;
  }

  boolean canPropagate() {
    return clusters.stream().anyMatch(cluster -> cluster.asCluster().time().canPropagate());
  }

  BooleanSupplier stopCondition(ClusterClock clock, BooleanSupplier isOverAlone) {
    var beganNanos = clock.nowNanos();
    var isOver = new AtomicBoolean();
    var _ = lengthNanos.thenApply(length -> clock.at(beganNanos + length, () -> isOver.set(true)));
    return () -> {
      if (isOverAlone.getAsBoolean()) {
        var graceNanos = Math.round(GRACE_HOPS * clock.hopClusterNanos());
        lengthNanos.complete(clock.nowNanos() - beganNanos + graceNanos);
      }
      return isOver.get();
    };
  }
}
