package hearsay.ui.model.lesson;

import hearsay.base.text.Texts;
import hearsay.cluster.Engine;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.Command;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Control;
import hearsay.teach.lesson.play.LessonCluster;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.model.command.RunningCluster;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.setup.ClusterChoice;
import java.util.HashSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The [LessonCluster] that runs a lesson on the window's cluster. Lesson commands bypass
/// `CommandGate`, so the lesson continues while the user views history. Application thread only.
final class LessonStage implements LessonCluster {
  private static final Texts TEXTS = Texts.of(LessonStage.class);

  private final RunningCluster running;
  private final ClusterChoice choice;
  private final Captions captions;
  private String trouble = "";

  /// The journal position from which to check whether the user has used a locked control.
  private long unwatchedFrom;

  /// Whether the lesson is restarting because the user changed the lesson's cluster.
  private boolean isInvalidated;

  /// True until the cluster that the lesson requested has started.
  private boolean isStartingOver;

  /// The caption to show once that cluster has started; empty for none.
  private String restartCaption = "";

  /// Whether the lesson's cluster has to wait because another cluster is still starting.
  private boolean isQueued;

  LessonStage(RunningCluster running, ClusterChoice choice, Captions captions) {
    this.captions = captions;
    this.running = running;
    this.choice = choice;
  }

  @Override
  public ClusterSnapshot snapshot() {
    return running.latest();
  }

  @Override
  public @Nullable Journal journal() {
    return running.find().map(Engine::journal).orElse(null);
  }

  @Override
  public long movePauseNanos() {
    return snapshot().hopNanos();
  }

  @Override
  public void perform(Command command) {
    trouble = "";
    if (command instanceof Command.StartOver(var rule)) {
      isStartingOver = true;
      restartCaption = "";
      startOver(Objects.requireNonNullElse(rule, choice.ruleProperty().get()));
    } else {
      running.command(
          command + " …",
          cluster -> {
            StepRunner.perform(cluster, command);
            return command;
          },
          done -> markUnwatched(),
          reason -> trouble = reason);
    }
  }

  /// Keeps the cluster's size, which the window would reset between states and operations.
  private void startOver(Rule rule) {
    var now = snapshot();
    if (rule.family() == now.rule().family()) {
      choice.startOver(rule);
    } else {
      int count = Math.min(now.nodes().size(), rule.maxNodes());
      var topology = running.settings().topology();
      choice.start(new ClusterSettings(count, rule, topology, now.hopNanos(), 1), now.isManual());
    }
  }

  @Override
  public void reset(Lesson lesson) {
    trouble = "";
    var nodes = lesson.setup().withHopNanos(snapshot().hopNanos());
    restartCaption = TEXTS.get("lesson.replaying");
    isStartingOver = choice.start(nodes, lesson.startsManual());
  }

  @Override
  public boolean isIdle() {
    return !running.isBusy();
  }

  @Override
  public String failure() {
    return trouble;
  }

  void start(Lesson lesson) {
    isQueued = !choice.start(lesson.setup(), lesson.startsManual());
  }

  /// Returns whether the running cluster was started for `lesson`. Also starts the lesson's cluster
  /// if that start was postponed while another cluster was starting.
  boolean isReadyFor(Lesson lesson) {
    if (isQueued) {
      start(lesson);
      return false;
    }
    return true;
  }

  /// Handles a cluster replacement, and returns whether the lesson requested it.
  boolean clusterChanged() {
    var wasAsked = isStartingOver;
    if (wasAsked) {
      captions.clear();
      captions.showText(restartCaption);
    }
    isStartingOver = false;
    markUnwatched();
    return wasAsked;
  }

  void onLessonStarted() {
    trouble = "";
  }

  /// Shows a caption if the user's changes forced the lesson to restart. Otherwise this method
  /// clears the current caption.
  void announce() {
    if (isInvalidated) {
      captions.showText(TEXTS.phrase("lesson.meddled"));
    } else {
      captions.clear();
    }
    isInvalidated = false;
  }

  /// Marks the start of a period in which the user may act without the lesson's restrictions.
  void markUnwatched() {
    unwatchedFrom = snapshot().position();
  }

  /// Whether the user has invalidated the lesson's remaining tasks by using a locked control since
  /// [#markUnwatched].
  boolean isInvalidatedFor(Lesson lesson, Progress progress) {
    var free = new HashSet<>(progress.unlocked(lesson));
    if (free.contains(Control.PARTITION)) {
      free.add(Control.CUT); // muting or deafening a node is a cut
    }
    var since = running.cluster().journal().read(unwatchedFrom, Integer.MAX_VALUE);
    isInvalidated =
        progress.hasTaskLeft(lesson)
            && since.stream()
                .anyMatch(
                    entry ->
                        entry.event() instanceof JournalEvent.Stepped stepped
                            && Control.of(stepped.step())
                                .filter(control -> !free.contains(control))
                                .isPresent());
    return isInvalidated;
  }
}
