package hearsay.story;

import hearsay.base.text.Detail;
import hearsay.cluster.Cluster;
import hearsay.cluster.Engine;
import hearsay.cluster.StepRunner;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.StoredText;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.verdict.Settling;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/// Plays the entries of a story on a running cluster.
public final class StoryRunner {
  /// How long a message may take to cross its socket.
  private static final Duration SOCKET_LIMIT = Duration.ofMillis(500);

  /// How long a message may take to be sent in answer to others, in addition to the hops.
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(2);

  /// The hops within which anti-entropy sends a message on a quiet link.
  private static final int HOPS = 10;

  private static final Duration HURRY_LIMIT = Duration.ofSeconds(10);

  private static final long POLL_NANOS = 500_000;

  private StoryRunner() {}

  /// Takes a step on every cluster, and returns the reason if a node refuses it.
  public interface Taker {
    Optional<Detail> take(Step step) throws IOException;
  }

  /// Plays a [Story#group] of steps, with no delivery between them. It blocks until they are in the
  /// journal, and does not wait for gossip. The caller must handle `start over`.
  ///
  /// @throws IllegalArgumentException if a step is refused, with a message for the user
  /// @throws IOException if a port or write-ahead log cannot be opened
  public static void play(Engine engine, List<Story.Entry> group) throws IOException {
    play(List.of(engine.asCluster()), group, step -> StepRunner.start(engine, step).join());
  }

  /// Plays a group on the clusters of a comparison.
  public static void play(List<Cluster> clusters, List<Story.Entry> group, Taker taker)
      throws IOException {
    boolean isSingle = group.size() == 1 && !(group.getFirst().command() instanceof Step.Intercept);
    var frozen = isSingle ? List.<Cluster>of() : clusters;
    frozen.forEach(cluster -> cluster.clock().freeze());
    try {
      for (var entry : group) {
        var step = (Step) entry.command();
        if (step instanceof Step.Intercept it) {
          clusters.forEach(cluster -> awaitMessage(cluster, it.link()));
        }
        var begins = clusters.stream().map(it -> it.journal().end()).toList();
        play(clusters.getFirst(), step, taker);
        for (int i = 0; i < clusters.size(); i++) {
          StepRunner.name(clusters.get(i), step, begins.get(i), entry.name());
        }
      }
    } finally {
      frozen.forEach(cluster -> cluster.clock().unfreeze());
    }
  }

  /// Lets the gossip of the previous step finish at full speed, because the next step is due. It
  /// gives up if that takes long, as it may on a link that loses almost everything.
  public static void hurry(Cluster cluster) {
    var before = cluster.journal().latest();
    if (Settling.isSettled(before)) {
      return;
    }
    var time = cluster.time();
    time.setHopNanos(Math.min(before.hopNanos(), cluster.clock().hopClusterNanos()));
    time.resume();
    await(cluster, Settling::isSettled, HURRY_LIMIT);
    time.setHopNanos(before.hopNanos());
    if (before.isPaused()) {
      time.pause();
    }
  }

  /// Concurrent updates go on if only some of their nodes refuse, as they do in the window.
  private static void play(Engine engine, Step step, Taker taker) throws IOException {
    long begin = engine.journal().end();
    var refusal = taker.take(step);
    if (refusal.isPresent() && !(step instanceof Step.Together && isTaken(engine, begin))) {
      throw new IllegalArgumentException(StoredText.translate(refusal.get()));
    }
  }

  private static boolean isTaken(Engine engine, long begin) {
    return engine.journal().read(begin, Integer.MAX_VALUE).stream()
        .anyMatch(entry -> entry.event() instanceof JournalEvent.Stepped);
  }

  /// Waits for a message on a link. Time runs only if the steps so far have not sent one.
  private static void awaitMessage(Cluster cluster, Link link) {
    Predicate<ClusterSnapshot> hasMessage =
        now ->
            now.flights().values().stream()
                .anyMatch(it -> it.link().equals(link) && !it.waits() && isHeld(cluster, it));
    if (!await(cluster, hasMessage, SOCKET_LIMIT)) {
      cluster.clock().unfreeze();
      try {
        await(
            cluster, hasMessage, ANSWER_LIMIT.plusNanos(HOPS * cluster.clock().pace().hopNanos()));
      } finally {
        cluster.clock().freeze();
      }
    }
  }

  /// Whether the message has crossed its socket, and only its delay remains.
  private static boolean isHeld(Cluster cluster, InFlightMessage flight) {
    return cluster.journal().read(flight.position(), Integer.MAX_VALUE).stream()
        .anyMatch(
            entry ->
                entry.event() instanceof JournalEvent.FrameHeld it
                    && it.frame().equals(flight.frame()));
  }

  /// Returns whether the condition came true in time.
  static boolean await(Cluster cluster, Predicate<ClusterSnapshot> condition, Duration limit) {
    long endNanos = System.nanoTime() + limit.toNanos();
    while (!condition.test(cluster.journal().latest())) {
      if (System.nanoTime() - endNanos > 0 || Thread.currentThread().isInterrupted()) {
        return false;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return true;
  }
}
