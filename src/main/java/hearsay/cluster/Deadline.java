package hearsay.cluster;

import hearsay.base.concurrent.Scheduler;
import hearsay.base.text.Texts;
import hearsay.journal.event.NodeNames;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/// The real time at which a command stops waiting. All waits of one command share a deadline.
final class Deadline {
  private static final Texts TEXTS = Texts.of(Deadline.class);

  private final Duration limit;
  private final Scheduler scheduler;
  private final long endNanos;

  Deadline(Duration limit, Scheduler scheduler) {
    this.limit = limit;
    this.scheduler = scheduler;
    this.endNanos = scheduler.nanoTime() + limit.toNanos();
  }

  long remainingNanos() {
    return Math.max(0, endNanos - scheduler.nanoTime());
  }

  /// Polls until the condition holds. Returns false at the deadline or on an interrupt.
  boolean await(BooleanSupplier condition) {
    return scheduler.await(condition, Duration.ofNanos(remainingNanos()));
  }

  /// Waits until the future is done. Returns false at the deadline or on an interrupt.
  boolean await(Future<?> future) {
    return scheduler.await(future, Duration.ofNanos(remainingNanos()));
  }

  /// Returns a future that completes when `work` does, or else at the deadline.
  CompletableFuture<Void> bound(CompletableFuture<Void> work) {
    if (work.isDone()) {
      return work;
    }
    var timer = scheduler.at(endNanos, () -> scheduler.spawn(() -> work.complete(null)));
    return work.whenComplete((_, _) -> timer.cancel());
  }

  /// Describes a timeout. The text with the given key gets the limit in seconds.
  ClusterTimeout missed(String key) {
    return new ClusterTimeout(TEXTS.get(key, limit.toSeconds()));
  }

  /// Describes a timeout. The text with the given key also gets the nodes, at least one.
  ClusterTimeout missed(String key, Collection<String> nodes) {
    var names = NodeNames.namesOrCount(nodes, TEXTS.get("timeout.nodes"));
    return new ClusterTimeout(TEXTS.get(key, limit.toSeconds(), names));
  }
}
