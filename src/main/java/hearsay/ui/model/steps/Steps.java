package hearsay.ui.model.steps;

import hearsay.base.text.Texts;
import hearsay.journal.analysis.ManualRun;
import hearsay.journal.analysis.StepText;
import hearsay.journal.event.JournalEvent;
import hearsay.story.StoryException;
import hearsay.story.StoryWriter;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.command.PaceControl;
import hearsay.ui.model.command.RunningCluster;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.setup.TwinLauncher;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// The steps of the displayed manual run, and the commands that undo and copy them. A node cannot
/// forget an update, so undoing plays the other steps on a new cluster. Application thread only.
public final class Steps {
  private static final Texts TEXTS = Texts.of(Steps.class);

  private final RunningCluster running;
  private final TwinLauncher launcher;
  private final CommandGate gate;
  private final Timeline timeline;
  private final PaceControl pace;
  private final StoryPlayer player;
  private final Captions captions;
  private final BooleanSupplier isInLesson;
  private final ReadOnlyObjectWrapper<StepList> list =
      new ReadOnlyObjectWrapper<>(StepList.AUTOMATIC);

  /// The run that led to the displayed moment; empty if delivery is automatic there.
  private Optional<ManualRun> shown = Optional.empty();

  public Steps(
      RunningCluster running,
      TwinLauncher launcher,
      CommandGate gate,
      Timeline timeline,
      PaceControl pace,
      StoryPlayer player,
      Captions captions,
      BooleanSupplier isInLesson) {
    this.running = running;
    this.launcher = launcher;
    this.gate = gate;
    this.timeline = timeline;
    this.pace = pace;
    this.player = player;
    this.captions = captions;
    this.isInLesson = isInLesson;
  }

  public ReadOnlyObjectProperty<StepList> listProperty() {
    return list.getReadOnlyProperty();
  }

  /// Whether *Undo* means [#undo]. A lesson decides by itself when its cluster is replaced.
  public boolean ownsUndo() {
    return running.latest().isManual() && !isInLesson.getAsBoolean();
  }

  public boolean canUndo() {
    return ownsUndo()
        && timeline.isLive()
        && shown.filter(run -> !run.moves().isEmpty()).isPresent();
  }

  /// Takes back the latest step, once the earlier presses have had their effect.
  public void undo() {
    running.whenIdle(this::undoNow);
  }

  private void undoNow() {
    if (!ownsUndo() || !gate.isOpen()) {
      return;
    }
    var runs = Runs.of(running);
    if (!runs.hasMoves()) {
      captions.showText(TEXTS.phrase("undo.none"));
      return;
    }
    var storyStep = player.beforeLatestStep();
    captions.clear();
    if (storyStep.isEmpty()) {
      captions.showText(TEXTS.phrase("undo.done", StepText.of(runs.latest())));
    }
    launcher.rewind(
        TEXTS.get("undo.doing"),
        storyStep.orElseGet(runs::withoutLatest).replays(pace.hopNanos()),
        reason -> captions.showText(TEXTS.phrase("undo.failed", reason)));
  }

  /// Passes the displayed run's story to `clipboard`, or says why the notation cannot express it.
  public void copyStory(Consumer<String> clipboard) {
    if (shown.isEmpty()) {
      captions.showText(TEXTS.phrase("copy.automatic"));
      return;
    }
    try {
      var story = StoryWriter.of(running.engines().getFirst().journal(), Long.MAX_VALUE).line();
      clipboard.accept(story);
      player.remember(story);
      captions.showText(TEXTS.phrase("copy.done", story));
    } catch (StoryException inexpressible) {
      captions.showText(TEXTS.phrase("copy.failed", String.valueOf(inexpressible.getMessage())));
    }
  }

  public void onFrame(ShownMoment showing) {
    player.onFrame();
    if (!showing.snapshot().isManual()) {
      shown = Optional.empty();
      list.set(StepList.AUTOMATIC);
      return;
    }
    if (shown.isEmpty()
        || showing.isJump()
        || showing.fresh().stream()
            .anyMatch(entry -> !(entry.event() instanceof JournalEvent.DiscoveryEvent))) {
      shown = ManualRun.of(timeline.journal(), showing.snapshot());
    }
    // A story's step would appear as the user's own until its command has ended.
    if (!running.isWorking() || !player.isOpen()) {
      var next = listOf(shown.orElseThrow(), showing.isLive());
      if (!next.equals(list.get())) {
        list.set(next);
      }
    }
    alignMessageNames();
  }

  private StepList listOf(ManualRun run, boolean isLive) {
    var moves = run.moves().stream().map(ManualRun.Made::move);
    return player
        .story()
        .filter(_ -> isLive)
        .map(
            story ->
                new StepList(
                    true,
                    hearsay.verify.rule.ModelStory.of(story)
                        .orElseThrow()
                        .steps()
                        .subList(0, player.played()),
                    story.entries().size(),
                    moves.skip(player.moves()).toList()))
        .orElseGet(() -> new StepList(true, List.of(), 0, moves.toList()));
  }

  /// A side that refuses an update sends no message, but its later ones need the same names.
  private void alignMessageNames() {
    var engines = running.engines();
    if (engines.size() > 1 && running.latest().isManual() && !running.isWorking()) {
      engines.getFirst().asCluster().manual().alignNames(engines.getLast().asCluster().manual());
      engines.getLast().asCluster().manual().alignNames(engines.getFirst().asCluster().manual());
    }
  }
}
