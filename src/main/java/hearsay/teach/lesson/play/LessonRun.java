package hearsay.teach.lesson.play;

import hearsay.base.concurrent.Scheduler;
import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.ClusterFactory;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.Journal;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Snapshots;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleConsumer;

/// A headless run of a lesson's solutions on a dedicated cluster. To speed up the run, the message
/// delay and the anti-entropy interval are shortened by the same factor. A page condition that can
/// no longer be met is reported and skipped.
public final class LessonRun {
  /// The maximum message delay in headless runs. It is 1/5 of the anti-entropy interval and 1/30 of
  /// the default message delay.
  private static final long HOP_NANOS = 40_000_000L;

  /// How long all replicas must stay unchanged before gossip is considered finished. This time
  /// spans several anti-entropy rounds.
  private static final long QUIET_NANOS = 1_000_000_000L;

  /// The polling interval. At a quarter of the message delay, it is short enough to observe every
  /// cluster state that an audience could see.
  private static final long PULSE_NANOS = 10_000_000L;

  private final Lesson lesson;
  private final long hopNanos;
  private final LessonStage cluster;
  private final Scheduler scheduler;
  private final LessonPlayer player;
  private final List<RunReport.QuestionResult> questions = new ArrayList<>();
  private final List<RunReport.Unmet> unmet = new ArrayList<>();

  /// Time spent waiting for gossip, excluding the time spent executing commands.
  private long waitedNanos;

  /// The time since updates stopped spreading. It is a sum of polling intervals rather than a clock
  /// reading, so that a stall of the polling thread cannot cause a timeout.
  private long settledNanos;

  private LessonRun(Lesson lesson, long hopNanos, LessonStage cluster) {
    this.lesson = lesson;
    this.hopNanos = hopNanos;
    this.cluster = cluster;
    this.scheduler = lesson.setup().host().scheduler();
    this.player = new LessonPlayer(lesson, cluster, scheduler.nanoTime());
  }

  /// Runs the whole lesson, which takes a few seconds. Several runs may execute concurrently.
  ///
  /// @throws IOException if the cluster cannot be started
  public static RunReport play(Lesson lesson, long seed) throws IOException {
    return play(lesson, Cluster::start, seed);
  }

  public static RunReport play(Lesson lesson, ClusterFactory engine, long seed) throws IOException {
    var hopNanos = hopNanos(lesson);
    try (var cluster = LessonStage.headless(lesson, engine, hopNanos, seed)) {
      return new LessonRun(lesson, hopNanos, cluster).play();
    }
  }

  /// Runs the lesson through its last step and returns the journal.
  ///
  /// @param progress receives fractions from 0 to 1, and may throw to cancel the run
  /// @throws IOException if the cluster cannot be started
  public static Journal record(Lesson lesson, long seed, DoubleConsumer progress)
      throws IOException {
    var hopNanos = hopNanos(lesson);
    try (var cluster = LessonStage.headless(lesson, Cluster::start, hopNanos, seed)) {
      new LessonRun(lesson, hopNanos, cluster).playSteps(progress);
      return cluster.journal().recordedUntil(cluster.journal().end());
    }
  }

  private static long hopNanos(Lesson lesson) {
    return Math.min(HOP_NANOS, lesson.setup().hopNanos());
  }

  private void playSteps(DoubleConsumer progress) {
    while (player.progress().phase() != Phase.FINISHED) {
      progress.accept((pageNumber() - 1.0) / lesson.pages().size());
      advance();
      player.pulse(scheduler.nanoTime());
    }
  }

  private RunReport play() {
    while (player.progress().phase() != Phase.FINISHED) {
      player.pulse(scheduler.nanoTime());
      advance();
    }
    awaitPropagation();
    if (!cluster.failure().isEmpty()) {
      recordUnmet(cluster.failure());
    }
    var moments = player.snapshots();
    var claims = lesson.claims().stream().map(claim -> claimed(claim, moments)).toList();
    return new RunReport(claims, questions, unmet, LectureTime.nanos(lesson, lectureNanos()));
  }

  /// Waits for updates that are still spreading at the end of the lesson. A lossy link may never
  /// deliver an update, so the wait also ends once the lesson's claims hold and the replicas have
  /// stopped changing.
  private void awaitPropagation() {
    var changedNanos = scheduler.nanoTime();
    var end = changedNanos + Page.WAIT_TIMEOUT.toNanos();
    var known = replicaStates();
    while (!isSettled()) {
      if (scheduler.nanoTime() - changedNanos > QUIET_NANOS && isEachClaimHeld()) {
        return;
      }
      if (scheduler.nanoTime() - end > 0) {
        recordUnmet(Texts.of(LessonRun.class).get("end.timeout", Page.WAIT_TIMEOUT.toSeconds()));
        return;
      }
      pause();
      if (!replicaStates().equals(known)) {
        known = replicaStates();
        changedNanos = scheduler.nanoTime();
      }
    }
  }

  private boolean isSettled() {
    player.pulse(scheduler.nanoTime());
    return Expression.SETTLED.holds(player.snapshots());
  }

  private List<ReplicaState> replicaStates() {
    return player.snapshots().now().running().stream().map(NodeSnapshot::state).toList();
  }

  private boolean isEachClaimHeld() {
    return lesson.claims().stream().allMatch(claim -> claim.condition().holds(player.snapshots()));
  }

  private static RunReport.ClaimResult claimed(Lesson.Claim claim, Snapshots moments) {
    var isHeld = claim.condition().holds(moments);
    return new RunReport.ClaimResult(
        claim.id(), isHeld, isHeld ? "" : claim.condition().explainUnmet(moments));
  }

  /// Estimates how long this run would have waited for gossip at the message delay of a lecture.
  private long lectureNanos() {
    return hopNanos == 0
        ? waitedNanos
        : (long) ((double) waitedNanos / hopNanos * lesson.setup().hopNanos());
  }

  private void advance() {
    var visit = player.progress().visits().getLast();
    var phase = player.progress().phase();
    if (phase != Phase.TURN && !phase.isWaiting()) {
      settledNanos = 0;
    }
    switch (phase) {
      case READY -> {
        if (lesson.pages().get(pageNumber() - 1).task() instanceof Task.Turn
            && !visit.isSolutionShown()) {
          recordUnmet(Texts.of(LessonRun.class).get("goal.early"));
        }
        player.next();
      }
      case REVEALED -> {
        if (visit.outcome() != null) {
          questions.add(new RunReport.QuestionResult(pageNumber(), visit.outcome().key()));
        }
        player.next();
      }
      case ASKING -> player.skip();
      case TURN -> {
        player.solve();
        await();
      }
      case ENTERING, REVEALING -> await();
      case FINISHED -> {}
    }
  }

  private void await() {
    var begin = scheduler.nanoTime();
    if (shouldGiveUp()) {
      recordUnmet(player.explainUnmet());
      player.skip();
    } else {
      pause();
      waitedNanos += scheduler.nanoTime() - begin;
    }
  }

  /// Waits for one pulse. Unlike [Scheduler#sleep], waiting for a future does not poll.
  private void pause() {
    var _ = scheduler.await(new CompletableFuture<>(), Duration.ofNanos(PULSE_NANOS));
  }

  private boolean shouldGiveUp() {
    var moments = player.snapshots();
    var isStill = moments.now().isPaused() || Expression.SETTLED.holds(moments);
    settledNanos = isStill ? settledNanos + PULSE_NANOS : 0;
    return player.progress().isOverdue() || settledNanos > player.settledTimeoutNanos();
  }

  private int pageNumber() {
    return player.progress().visits().size();
  }

  private void recordUnmet(String missing) {
    unmet.add(new RunReport.Unmet(pageNumber(), missing));
  }

  private static final class LectureTime {
    private static final long SECOND_NANOS = 1_000_000_000L;

    /// The time to read one word aloud, at 150 words per minute.
    private static final long WORD_NANOS = SECOND_NANOS * 60 / 150;

    private static final long QUESTION_NANOS = 30 * SECOND_NANOS;

    private static final long TURN_NANOS = 15 * SECOND_NANOS;

    private LectureTime() {}

    static long nanos(Lesson lesson, long clusterNanos) {
      return clusterNanos
          + lesson.pages().stream().mapToLong(LectureTime::page).sum()
          + reading(lesson.idea());
    }

    private static long page(Page page) {
      return switch (page.task()) {
        case Task.Read _ -> reading(page.text());
        case Task.Turn _ -> reading(page.text()) + TURN_NANOS;
        case Task.Question question ->
            QUESTION_NANOS
                + reading(page.text())
                + reading(question.text())
                + question.options().stream().mapToLong(option -> reading(option.text())).sum()
                + reading(question.reveal().text());
      };
    }

    private static long reading(LocalizedText words) {
      var text = words.in(LocalizedText.ENGLISH).strip();
      return text.isEmpty() ? 0 : text.split("\\s+").length * WORD_NANOS;
    }
  }
}
