package hearsay.teach.lesson.play;

import hearsay.cluster.Cluster;
import hearsay.cluster.ClusterFactory;
import hearsay.cluster.StepRunner;
import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.Journal;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.Callback;
import hearsay.run.GossipWait;
import hearsay.run.RunController;
import hearsay.run.Scene;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Control;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Submits a lesson's commands to a [RunController], with or without a window. They act on the
/// running cluster even while the user views history. Confined to the controller's thread.
public final class LessonStage implements LessonCluster, AutoCloseable {
  private final RunController run;
  private final boolean hasAudience;
  private final Runnable onReset;
  private final Set<ClusterClock> held = new HashSet<>();
  private String failure = "";

  /// The journal position from which to check whether the user has used a locked control.
  private long unwatchedFrom;

  private LessonStage(RunController run, boolean hasAudience, Runnable onReset) {
    this.run = run;
    this.hasAudience = hasAudience;
    this.onReset = onReset;
  }

  /// Creates the window's stage, which calls `onReset` when a [#reset] has finished.
  public LessonStage(RunController run, Runnable onReset) {
    this(run, true, onReset);
  }

  /// Starts a cluster for one run of a lesson. Each command is over when [#perform] returns.
  ///
  /// @throws IOException if ports or write-ahead logs cannot be opened
  public static LessonStage headless(Lesson lesson, ClusterFactory engine, long hopNanos, long seed)
      throws IOException {
    var setup = lesson.setup().withHopNanos(hopNanos).withSeed(lesson.clusterSeed(seed));
    var cluster = engine.start(lesson.hasExternalNodes() ? setup.withSomeDiscovery() : setup);
    return new LessonStage(RunController.headless(cluster), false, () -> {});
  }

  @Override
  public ClusterSnapshot snapshot() {
    return run.latest();
  }

  @Override
  public Journal journal() {
    return run.script().live().journal();
  }

  @Override
  public boolean hasAudience() {
    return hasAudience;
  }

  @Override
  public void holdTime() {
    for (var engine : run.engines()) {
      if (engine instanceof Cluster cluster && held.add(cluster.clock())) {
        cluster.clock().freeze();
      }
    }
  }

  @Override
  public void releaseTime() {
    held.forEach(ClusterClock::unfreeze);
    held.clear();
  }

  @Override
  public void perform(Command command) {
    if (command instanceof Command.StartOver(var rule)) {
      run.submit(() -> run.begin(Scene.ofLesson(setupAgain(rule)), callback(command, () -> {})));
    } else {
      run.actLive(
          command + " …",
          sides -> {
            for (var side : sides.all()) {
              StepRunner.perform(side, command);
            }
            return command;
          },
          callback(command, () -> {}));
    }
  }

  @Override
  public void finishRound() {
    var round = new Step.Round(null);
    run.actLive(
        round + " …",
        sides -> {
          sides.all().forEach(side -> side.asCluster().rounds().finishRound());
          return round;
        },
        callback(round, () -> {}));
  }

  @Override
  public void finishGossip() {
    var wait = new Command.Wait();
    run.actLive(
        wait + " …",
        sides -> {
          sides.all().stream()
              .filter(Cluster.class::isInstance)
              .forEach(side -> GossipWait.hurry(side.asCluster()));
          return wait;
        },
        callback(wait, () -> {}));
  }

  /// A lesson's `start over` returns to the initial setup, with the current consistency, gossip and
  /// mode.
  private ClusterSettings setupAgain(@Nullable Rule rule) {
    var now = snapshot();
    var initial =
        run.script()
            .live()
            .scene()
            .setup()
            .withManual(false)
            .withGossipMode(GossipMode.TREE) // which suits any consistency
            .withConsistency(now.consistency())
            .withGossipMode(now.rounds().mode());
    var setup = rule == null ? initial : initial.withRule(rule);
    boolean canWait =
        setup.gossipMode().hasRounds() || setup.nodes() <= ClusterSettings.MAX_MANUAL_NODES;
    return setup.withManual(now.waitsForUser() && canWait);
  }

  @Override
  public void reset(Lesson lesson) {
    var setup =
        lesson
            .setup()
            .withSurroundingsOf(run.settings())
            .withSeed(lesson.clusterSeed(run.settings().seed()))
            .withManual(lesson.startsManual());
    run.begin(Scene.ofLesson(setup), callback(new Command.StartOver(null), onReset));
  }

  /// Keeps only the first failure, because later ones usually result from it.
  private <T> Callback<T> callback(Command command, Runnable done) {
    return Callback.of(
        _ -> {
          markUnwatched();
          done.run();
        },
        reason -> failure = failure.isEmpty() ? command + ": " + reason : failure);
  }

  @Override
  public boolean isIdle() {
    return !run.isBusy();
  }

  @Override
  public String failure() {
    return failure;
  }

  public void forgetFailure() {
    failure = "";
  }

  /// Marks the start of a period in which the user may act without the lesson's restrictions.
  public void markUnwatched() {
    unwatchedFrom = journal().end();
  }

  /// Whether the user has invalidated the lesson's remaining tasks by using a locked control since
  /// [#markUnwatched].
  public boolean isInvalidatedFor(Lesson lesson, Progress progress) {
    var free = new HashSet<>(progress.unlocked(lesson));
    if (free.contains(Control.PARTITION)) {
      free.add(Control.CUT); // muting or deafening a node is a cut
    }
    return progress.hasTaskLeft(lesson)
        && run.script().live().steps().stream()
            .filter(taken -> taken.end() > unwatchedFrom)
            .flatMap(taken -> Control.of(taken.step()).stream())
            .anyMatch(control -> !free.contains(control));
  }

  /// Closes the controller.
  @Override
  public void close() {
    run.close();
  }
}
