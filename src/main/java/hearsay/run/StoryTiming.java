package hearsay.run;

import hearsay.cluster.Cluster;
import hearsay.cluster.ClusterTimeout;
import hearsay.cluster.Engine;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Command;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.StoredText;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.story.Story;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Gives the steps of a story their timing: concurrent ones with no delivery between them, early
/// ones at their [EarlyStop], and others after the gossip has settled and the logs are written. Its
/// methods block. Not thread-safe.
public final class StoryTiming {
  /// How long a message may take to cross its socket.
  private static final Duration SOCKET_LIMIT = Duration.ofSeconds(10);

  /// How long a message may take to be sent in answer to others, in addition to the hops.
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(2);

  /// The hops within which anti-entropy sends a message on a quiet link.
  private static final int HOPS = 10;

  /// The least message delay at which a step can catch a moving message, and at which the messages
  /// of concurrent updates arrive before anything that they cause.
  private static final long MIN_HOP_NANOS = 20_000_000L;

  /// The most message delays for which the class watches the gossip between two steps of a press.
  private static final int WATCHED_HOPS = 60;

  /// How long ago replayed steps seem, in real time, so that no card marks them as recent.
  private static final long AGE_NANOS = 5_000_000_000L;

  private final StepTargets sides;
  private final List<Cluster> clusters;

  public StoryTiming(List<Engine> engines) {
    sides = new StepTargets(engines);
    clusters = engines.stream().map(Engine::asCluster).toList();
  }

  /// The shortest message delay at which these steps can be played.
  static long minHopNanos(List<Story.Entry> steps) {
    return steps.stream().anyMatch(StoryTiming::needsDelay) ? MIN_HOP_NANOS : 0;
  }

  private static boolean needsDelay(Story.Entry step) {
    return step.command() instanceof Step.Intercept
        || step.command() instanceof Step.Pause
        || step.holdsTime()
        || step.command().updates().size() > (step.isConcurrent() ? 0 : 1);
  }

  /// Whether no message with an update moves by itself during these steps.
  static boolean isManual(ClusterSettings setup, List<Story.Entry> steps) {
    var commands = steps.stream().map(Story.Entry::command).toList();
    return !setup.gossipMode().hasRounds()
        && commands.stream().noneMatch(Step.SetGossip.class::isInstance)
        && !commands.contains(new Step.SetManual(false))
        && (setup.isManual()
            || commands.stream()
                .takeWhile(it -> !(it instanceof Step.SetManual))
                .allMatch(it -> it.updates().isEmpty()));
  }

  /// Plays the first `count` steps on fresh clusters without the message delay. Returns why it
  /// stopped early, if so.
  Optional<Exception> playAll(List<Story.Entry> steps, int count) {
    int hurried = count;
    // The messages that are held at the end need their whole delay, so they come after the hurry.
    while (hurried > 0
        && (Story.isHeldAfter(steps, hurried)
            || (hurried < count && steps.get(hurried).isConcurrent()))) {
      hurried--;
    }
    try {
      hurry(steps.subList(0, hurried));
      playAndSettle(steps, hurried, count, new GossipWait(0));
      return Optional.empty();
    } catch (IOException
        | IllegalArgumentException
        | ClusterTimeout
        | CompletionException refused) {
      return Optional.of(refused);
    }
  }

  private void playAndSettle(List<Story.Entry> steps, int from, int to, GossipWait gossip)
      throws IOException {
    for (int at = from; at < to; ) {
      at = playGroup(steps, at, to, () -> true);
      clusters.stream().filter(it -> !GossipWait.awaitHeld(it)).forEach(gossip::settle);
      clusters.forEach(Cluster::flushLogs);
    }
  }

  private void hurry(List<Story.Entry> steps) throws IOException {
    boolean isHurried = !isManual(sides.main().settings(), steps);
    long hopNanos = minHopNanos(steps);
    if (isHurried) {
      clusters.forEach(it -> it.time().setHopNanos(hopNanos));
    }
    try {
      playAndSettle(steps, 0, steps.size(), new GossipWait(hopNanos));
    } finally {
      for (var cluster : clusters) {
        if (isHurried) {
          cluster.time().setHopNanos(cluster.settings().hopNanos());
        }
        var clock = cluster.clock();
        clock.advanceTo(clock.nowNanos() + (long) (AGE_NANOS * clock.pace().rate()));
      }
    }
  }

  /// Plays a scene's steps from index `from` to before `to` as one press. The gossip of the
  /// previous press finishes at full speed, even in the user's own pause. Between its own steps,
  /// gossip keeps its pace until `isUrgent`.
  void playPress(List<Story.Entry> steps, int from, int to, BooleanSupplier isUrgent)
      throws IOException {
    finishGossip(steps, from);
    for (int at = from; at < to; ) {
      at = playGroup(steps, at, to, isUrgent);
      if (at < to) {
        watch(steps.get(at - 1).command(), isUrgent);
        finishGossip(steps, at);
      }
    }
  }

  private void finishGossip(List<Story.Entry> steps, int played) {
    boolean isHeld = Story.isHeldAfter(steps, played);
    // The user may have let time run.
    pauseFor(steps, played).forEach(it -> EarlyStop.await(it, Duration.ZERO, () -> true));
    for (var cluster : clusters) {
      if (isHeld && GossipWait.awaitHeld(cluster)) {
        cluster.flushLogs();
      } else {
        GossipWait.hurry(cluster);
      }
    }
  }

  /// Waits for a step's gossip, and then for one message delay, in which the class sees the result.
  private void watch(Command step, BooleanSupplier isUrgent) {
    var cluster = clusters.getFirst();
    var hop = Duration.ofNanos(cluster.clock().pace().hopNanos());
    GossipWait.await(
        cluster,
        now ->
            isUrgent.getAsBoolean()
                || now.isPaused()
                || (!cluster.isJoining() && GossipWait.isOver(now)),
        watched(cluster));
    if (!(step instanceof Step.SetManual || step instanceof Step.Pause)) {
      GossipWait.await(cluster, _ -> isUrgent.getAsBoolean(), hop);
    }
  }

  private static Duration watched(Cluster cluster) {
    return Duration.ofNanos(WATCHED_HOPS * cluster.clock().pace().hopNanos());
  }

  /// How long [#playPress] may wait for messages. This method does not block.
  Duration longestWait(List<Story.Entry> all, int from, int to) {
    var steps = all.subList(from, to);
    long gaps =
        steps.stream().skip(1).filter(it -> !it.isConcurrent()).count()
            + (Story.isHeldAfter(all, to) ? 1 : 0);
    long intercepts = steps.stream().filter(it -> it.command() instanceof Step.Intercept).count();
    var total = Duration.ZERO;
    for (var cluster : clusters) {
      total = total.plus(answerLimit(cluster).multipliedBy(intercepts));
      long watchedNanos = (WATCHED_HOPS + 1) * cluster.clock().pace().hopNanos();
      total = total.plus(GossipWait.HURRY_LIMIT.plusNanos(watchedNanos).multipliedBy(gaps));
      total = GossipWait.isPlayedOut(cluster) ? total : total.plus(GossipWait.HURRY_LIMIT);
    }
    return total;
  }

  /// Plays a [Story#group] of steps, with no delivery between them. It blocks until they are in the
  /// journal, and does not wait for gossip.
  ///
  /// @throws IllegalArgumentException if a step is refused, with a message for the user
  /// @throws IOException if a port or write-ahead log cannot be opened
  public void play(List<Story.Entry> group) throws IOException {
    var _ = playGroup(group, 0, group.size(), () -> false);
  }

  /// Plays the group of steps at index `at`, and returns the index after it. If the step there
  /// holds the time, the gossip then runs up to it.
  private int playGroup(List<Story.Entry> steps, int at, int to, BooleanSupplier isUrgent)
      throws IOException {
    var group = Story.firstGroup(steps.subList(at, to));
    int end = at + group.size();
    if (group.getFirst().command().equals(new Step.SetManual(true))
        && !group.getFirst().holdsTime()) {
      // The switch delivers what a pause holds, and would race with the messages that this causes.
      clusters.stream().filter(GossipWait::awaitHeld).forEach(GossipWait::hurry);
    }
    if (!(group.getFirst().command() instanceof Step.OnTime)) {
      clusters.forEach(Cluster::finishJoining);
    }
    boolean isSingle =
        group.size() == 1
            && !(group.getFirst().command() instanceof Step.Intercept)
            && steps.stream().skip(at).limit(2).noneMatch(Story.Entry::holdsTime);
    var frozen = isSingle ? List.<Cluster>of() : clusters;
    frozen.forEach(cluster -> cluster.clock().freeze());
    List<Cluster> pausing;
    try {
      if (group.getFirst().holdsTime() && !Story.isPausedAfter(steps.subList(0, at))) {
        clusters.forEach(it -> it.time().resume());
      }
      for (var entry : group) {
        if (!(entry.command() instanceof Step.OnTime)) {
          clusters.forEach(it -> it.startups().finish());
        }
        if (entry.isConcurrent()) { // or a crash would race with the sockets
          frozen.forEach(
              it -> GossipWait.await(it, _ -> it.awaitsOnlyDelays(), GossipWait.SENDING_LIMIT));
        }
        if (entry.command() instanceof Step.Intercept it) {
          clusters.forEach(cluster -> awaitMessage(cluster, it.link(), isUrgent));
        }
        play((Step) entry.command(), entry.name());
      }
      pausing = pauseFor(steps, end);
    } finally {
      frozen.forEach(cluster -> cluster.clock().unfreeze());
      sides.holdLateLogs(true);
    }
    pausing.forEach(it -> EarlyStop.await(it, watched(it), isUrgent));
    return end;
  }

  /// If the step at `index` holds the time, lets the clusters run up to it. Returns those that do.
  private List<Cluster> pauseFor(List<Story.Entry> steps, int index) {
    if (index == steps.size() || !steps.get(index).holdsTime()) {
      return List.of();
    }
    var arrivals = steps.get(index).arrivals();
    boolean isPaused = Story.isPausedAfter(steps.subList(0, index));
    var pausing =
        clusters.stream()
            .filter(it -> !it.journal().latest().isManual() && (arrivals != null || !isPaused))
            .toList();
    pausing.forEach(it -> EarlyStop.arm(it, arrivals));
    return pausing;
  }

  private void play(Step step, String name) throws IOException {
    var begins = clusters.stream().map(it -> it.journal().end()).toList();
    var refusal = sides.take(step);
    // Concurrent updates go on if only some of their nodes refuse, as they do in the window.
    if (refusal.isPresent()
        && !(step instanceof Step.Together
            && StepTargets.stepSince(sides.main(), begins.getFirst()).isPresent())) {
      throw new IllegalArgumentException(StoredText.translate(refusal.get()));
    }
    for (int i = 0; i < clusters.size(); i++) {
      StepRunner.name(clusters.get(i), step, begins.get(i), name);
    }
  }

  /// Waits for a message on a link. Time runs only if the steps so far have not sent one, and at
  /// full speed once `isUrgent`.
  private static void awaitMessage(Cluster cluster, Link link, BooleanSupplier isUrgent) {
    Predicate<ClusterSnapshot> hasMessage =
        now ->
            now.flights().values().stream().anyMatch(it -> it.link().equals(link) && !it.waits());
    GossipWait.await(cluster, _ -> cluster.awaitsOnlyDelays(), SOCKET_LIMIT);
    if (!hasMessage.test(cluster.journal().latest())) {
      runUntil(cluster, hasMessage.or(_ -> isUrgent.getAsBoolean()));
      if (isUrgent.getAsBoolean() && !hasMessage.test(cluster.journal().latest())) {
        long hopNanos = cluster.clock().pace().hopNanos();
        cluster.time().setHopNanos(cluster.clock().hopClusterNanos());
        runUntil(cluster, hasMessage);
        cluster.time().setHopNanos(hopNanos);
      }
      GossipWait.await(cluster, _ -> cluster.awaitsOnlyDelays(), SOCKET_LIMIT);
    }
  }

  /// Lets the time of a frozen cluster run, even if it is paused.
  private static void runUntil(Cluster cluster, Predicate<ClusterSnapshot> condition) {
    boolean wasPaused = cluster.clock().isStopped();
    cluster.time().resume();
    cluster.clock().unfreeze();
    try {
      GossipWait.await(cluster, condition, answerLimit(cluster));
    } finally {
      cluster.clock().freeze();
      if (wasPaused) {
        cluster.time().pause();
      }
    }
  }

  private static Duration answerLimit(Cluster cluster) {
    return ANSWER_LIMIT.plusNanos(HOPS * cluster.clock().pace().hopNanos());
  }
}
