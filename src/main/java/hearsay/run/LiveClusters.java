package hearsay.run;

import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.ClusterFactory;
import hearsay.cluster.Engine;
import hearsay.cluster.settings.Capabilities;
import hearsay.cluster.settings.ClusterSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The running cluster, and that of a comparison. It replaces both in one job, so that neither
/// misses a step. Confined to the owner's thread, except for [#close].
final class LiveClusters {
  /// How long a step may hold up later presses, plus [#PER_NODE].
  static final Duration STEP_LIMIT = Duration.ofSeconds(5);

  /// The limit while an earlier step is stuck, because this one probably waits for the same thing.
  private static final Duration STUCK_LIMIT = Duration.ofMillis(500);

  private static final Duration PER_NODE = Duration.ofMillis(50);

  /// A start may take this many times as long as a step.
  private static final int START_FACTOR = 6;

  /// More than enough to stop 100 nodes.
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);

  private static final Texts TEXTS = Texts.of(LiveClusters.class);
  private static final Logger LOG = LoggerFactory.getLogger(LiveClusters.class);

  private final RunQueue queue;
  private final Executor executor;
  private final ClusterSettings defaults;
  private volatile List<Engine> engines;
  private volatile @Nullable CompletableFuture<List<Engine>> starting;

  /// Starts clusters on another thread, the main one first in the list. It adds each as soon as it
  /// runs, so that it is closed if a later one fails.
  interface Start {
    void into(List<Engine> started) throws IOException;
  }

  LiveClusters(List<Engine> engines, ClusterSettings defaults, RunQueue queue, Executor executor) {
    this.engines = engines;
    this.defaults = defaults;
    this.queue = queue;
    this.executor = executor;
  }

  List<Engine> engines() {
    return engines;
  }

  ClusterSettings settings() {
    return engines.isEmpty() ? defaults : engines.getFirst().settings();
  }

  Capabilities abilities() {
    return engines.stream()
        .map(Engine::capabilities)
        .reduce(Capabilities::intersect)
        .orElse(Capabilities.BUILT_IN);
  }

  /// A factory for clusters of the current engine, or of the built-in one if none is running.
  ClusterFactory factory() {
    return engines.isEmpty() ? Cluster::start : engines.getFirst()::startAnother;
  }

  /// How long a step may hold up later presses. It grows while nodes are joining.
  Duration patience() {
    int nodes =
        engines.stream().mapToInt(it -> it instanceof Cluster own ? own.nodes().size() : 0).sum();
    // A step of another engine may start a process.
    var limit = STEP_LIMIT.multipliedBy(abilities().isBuiltIn() ? 1 : START_FACTOR);
    return (queue.hasStuckJob() ? STUCK_LIMIT : limit).plus(PER_NODE.multipliedBy(nodes));
  }

  boolean isStarting() {
    return starting != null;
  }

  /// Replaces the clusters. If that fails or takes too long, the old ones keep running.
  void replace(
      Job.Kind kind, String label, int nodes, Start start, Callback<List<Engine>> callback) {
    // A stuck command may hold the lock that retiring needs.
    var retired = queue.hasStuckJob() ? List.<Engine>of() : engines;
    var arrival = new CompletableFuture<List<Engine>>();
    var limit = STEP_LIMIT.plus(PER_NODE.multipliedBy(nodes)).multipliedBy(START_FACTOR);
    Consumer<Throwable> discard = _ -> giveUp(arrival);
    Consumer<List<Engine>> adopt = this::adopt;
    var job =
        new Job<>(
            kind,
            label,
            () -> limit,
            () -> {
              startInPlaceOf(retired, start, arrival);
              return arrival;
            },
            new Callback<>(adopt.andThen(callback.done()), discard.andThen(callback.failed())));
    job.failIfLeftBehind(new TimeoutException(TEXTS.get("start.timeout", limit.toSeconds())));
    starting = arrival;
    queue.start(job);
  }

  private void startInPlaceOf(
      List<Engine> old, Start start, CompletableFuture<List<Engine>> arrival) throws IOException {
    old.forEach(Engine::retire);
    var started = new ArrayList<Engine>();
    try {
      start.into(started);
      if (!arrival.complete(List.copyOf(started))) {
        throw new CancellationException();
      }
    } catch (IOException | RuntimeException failed) {
      started.forEach(Engine::close);
      // The other side first, because it has no server whose port may have been taken.
      for (var engine : old.reversed()) {
        if (engines.contains(engine)) {
          engine.reactivate();
        }
      }
      throw failed;
    }
  }

  private void adopt(List<Engine> next) {
    var old = engines;
    engines = next;
    starting = null;
    queue.forgetStuckJobs();
    var _ = end(old);
  }

  /// Stops waiting for a start. The clusters are closed if they still come.
  private void giveUp(CompletableFuture<List<Engine>> arrival) {
    starting = null;
    if (!arrival.cancel(false)) {
      var _ = arrival.thenCompose(this::end);
    }
  }

  void endComparison() {
    var old = engines;
    engines = List.of(old.getFirst());
    var _ = end(old.subList(1, old.size()));
  }

  /// Closes clusters outside the queue, so that no press waits for the shutdown.
  private CompletableFuture<Void> end(List<Engine> old) {
    old.forEach(it -> it.journal().seal());
    return CompletableFuture.allOf(
        old.stream()
            .map(it -> CompletableFuture.runAsync(it::close, executor))
            .toArray(CompletableFuture<?>[]::new));
  }

  /// Closes all clusters, and waits for a limited time, because a disk could hang.
  void close() {
    var arrival = starting;
    if (arrival != null) {
      giveUp(arrival);
    }
    var end = end(engines);
    var _ = defaults.host().scheduler().await(end, CLOSE_LIMIT);
    // The state is read once, because the shutdown can end at any moment after the wait.
    switch (end.state()) {
      case SUCCESS -> {}
      case FAILED ->
          LOG.warn("The nodes did not shut down cleanly: {}", Callback.reason(end.exceptionNow()));
      case RUNNING, CANCELLED -> LOG.warn("The nodes did not shut down cleanly: timeout");
    }
  }
}
