package hearsay.ui.model.lesson;

import hearsay.base.text.Texts;
import hearsay.cluster.Engine;
import hearsay.cluster.StepRunner;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.Command;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Control;
import hearsay.teach.lesson.play.LessonCluster;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.model.command.RunningCluster;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.setup.ClusterChoice;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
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
    if (rule.isOperationBased() == now.rule().isOperationBased()) {
      choice.startOver(rule);
    } else {
      int count = Math.min(now.nodes().size(), rule.maxNodes());
      var topology = running.settings().topology();
      choice.start(
          new LabSettings.Nodes(count, rule, topology, now.hopNanos(), false), now.isManual());
    }
  }

  @Override
  public void reset(Lesson lesson) {
    trouble = "";
    var needs = lesson.setup();
    var nodes =
        new LabSettings.Nodes(
            needs.nodes(), needs.rule(), needs.topology(), snapshot().hopNanos(), needs.isLogged());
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
    isQueued = !choice.start(LabSettings.Nodes.of(lesson.setup()), lesson.startsManual());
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
    var free = progress.unlocked(lesson);
    var since = running.cluster().journal().read(unwatchedFrom, Integer.MAX_VALUE);
    isInvalidated =
        progress.hasTaskLeft(lesson)
            && since.stream()
                .map(entry -> controlsFor(entry.event()))
                .anyMatch(anyOf -> !anyOf.isEmpty() && Collections.disjoint(free, anyOf));
    return isInvalidated;
  }

  /// Returns the controls that can cause `event`; empty if the event is not a user action.
  private Set<Control> controlsFor(JournalEvent event) {
    if (event instanceof JournalEvent.OperationClicked
        || event instanceof JournalEvent.RequestStarted) {
      return Set.of(Control.PLUS_MINUS);
    } else if (event instanceof JournalEvent.LinkFaultsChanged) {
      return Set.of(Control.CUT, Control.HEAL, Control.PARTITION);
    } else if (event instanceof JournalEvent.Moved(var move) && !(move instanceof Step.Update)) {
      return Set.of(Control.MESSAGES);
    } else if (event instanceof JournalEvent.ConsistencyChanged
        || event instanceof JournalEvent.DeliveryChanged
        || event instanceof JournalEvent.ClockChanged) {
      return Set.of(Control.EVERYTHING);
    } else if (event instanceof JournalEvent.TopologyChanged) {
      return Set.of(Control.NODES);
    }
    var isLifecycleEvent =
        event instanceof JournalEvent.NodeCrashed
            || (event instanceof JournalEvent.NodeStarted started
                && snapshot().node(started.node()).filter(node -> !node.isExternal()).isPresent());
    return isLifecycleEvent ? Set.of(Control.CRASH, Control.NODES) : Set.of();
  }
}
