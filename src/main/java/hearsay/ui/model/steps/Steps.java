package hearsay.ui.model.steps;

import hearsay.base.text.Texts;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.steps.TakenStep;
import hearsay.journal.verdict.Settling;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.command.MessageCommands;
import hearsay.ui.model.command.PaceControl;
import hearsay.ui.model.command.RunningCluster;
import hearsay.ui.model.command.StepTargets;
import hearsay.ui.model.history.Run;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// The list of steps, and *Back* and *Next*. Over steps that have happened, both only move through
/// a journal. Application thread only.
public final class Steps {
  private static final Texts TEXTS = Texts.of(Steps.class);

  private final RunningCluster running;
  private final Timeline timeline;
  private final CommandGate gate;
  private final PaceControl pace;
  private final Continuation continuation;
  private final StoryPlayer player;
  private final Lessons lessons;
  private final Captions captions;
  private final ReadOnlyObjectWrapper<StepList> list = new ReadOnlyObjectWrapper<>(StepList.EMPTY);

  private boolean isSecret;

  /// What [#list] was made from, so that an idle frame need not make it again.
  private List<Object> listed = List.of();

  public Steps(
      RunningCluster running,
      Timeline timeline,
      CommandGate gate,
      PaceControl pace,
      Continuation continuation,
      StoryPlayer player,
      Lessons lessons,
      Captions captions) {
    this.running = running;
    this.timeline = timeline;
    this.gate = gate;
    this.pace = pace;
    this.continuation = continuation;
    this.player = player;
    this.lessons = lessons;
    this.captions = captions;
    continuation.lockWhile(() -> lessons.isPlaying() || lessons.isHidden());
    gate.follow(continuation);
  }

  public ReadOnlyObjectProperty<StepList> listProperty() {
    return list.getReadOnlyProperty();
  }

  /// Shows the moment before the latest step. In a lesson, it takes back the student's latest move
  /// in an open task, or else turns the page.
  public void back() {
    if (lessons.isPlaying() && lessons.takeBackFrom().isEmpty()) {
      lessons.back();
    } else {
      running.whenIdle(lessons.isPlaying() ? this::backInTask : this::backNow);
    }
  }

  private void backInTask() {
    var run = timeline.liveRun();
    var from = lessons.takeBackFrom();
    var steps = run.steps();
    if (from.isPresent() && !steps.isEmpty() && steps.getLast().begin() >= from.getAsLong()) {
      var before = new Run.Place(run, steps.getLast().begin());
      var _ = continuation.from(before, Continuation.Purpose.TAKE_BACK);
    } else {
      lessons.back();
    }
  }

  private void backNow() {
    var place = timeline.place();
    var run = place.run();
    int taken = run.stepsBefore(place.position());
    captions.clear();
    if (isSecret) {
      captions.showText(TEXTS.phrase("back.secret"));
    } else if (taken > 0) {
      timeline.show(before(run, taken - 1));
    } else if (run.previous().isPresent()) {
      var earlier = run.previous().get();
      // Steps after that place were replaced by starting over, and come back instead.
      earlier.run().setFollowing(isStartOverNext(earlier) ? run : null);
      timeline.show(earlier);
    } else {
      captions.showText(TEXTS.phrase(run.journal().begin() > 0 ? "back.forgotten" : "back.none"));
    }
  }

  private static boolean isStartOverNext(Run.Place place) {
    var run = place.run();
    return run.stepsBefore(place.position()) == run.steps().size() && run.script().isEmpty();
  }

  /// Returns the moment before a step, in the run that this step has replaced if there is one.
  private static Run.Place before(Run run, int index) {
    long begin = run.steps().get(index).begin();
    long earliest = index == 0 ? 0 : run.steps().get(index - 1).begin() + 1;
    return run.replacedBetween(earliest, begin).orElse(new Run.Place(run, begin));
  }

  /// Plays the next step. In a lesson, it turns the page.
  public void next() {
    if (lessons.isPlaying()) {
      lessons.next();
    } else {
      running.whenIdle(this::nextNow);
    }
  }

  private void nextNow() {
    timeline.finishStep();
    var place = timeline.place();
    var run = place.run();
    int taken = run.stepsBefore(place.position());
    captions.clear();
    if (taken < run.steps().size()) {
      timeline.playStep(taken);
    } else if (!run.script().isEmpty()) {
      player.playNext();
    } else if (!timeline.isLive() && run.following().isPresent()) {
      var later = run.following().get();
      timeline.showStart(later);
    } else if (!timeline.isAtEnd() && !isSettled(run, place.position())) {
      timeline.playRest();
    } else {
      timeline.toEnd();
      goOn();
    }
  }

  private static boolean isSettled(Run run, long position) {
    return Settling.isSettled(run.journal().snapshotAt(position));
  }

  /// Does what comes next by itself after the last step, or says why nothing does.
  private void goOn() {
    var now = timeline.run().journal().latest();
    var oldest = now.waiting().stream().filter(it -> canArriveOnAllSides(it, now)).findFirst();
    if (oldest.isPresent()) {
      new MessageCommands(gate, captions).deliver(oldest.get());
    } else if (!now.waiting().isEmpty()) {
      captions.showText(TEXTS.phrase("next.blocked"));
    } else if (now.isManual() && timeline.isLive() && player.ownsRun()) {
      // A broken law often gives a wrong value only once the nodes have merged.
      Runnable resume = () -> gate.take(new Step.SetManual(false));
      captions.offer(
          TEXTS.phrase("story.end"), new Caption.Run(TEXTS.phrase("story.resume"), resume));
    } else if (now.isManual()) {
      captions.showText(TEXTS.phrase("next.manual"));
    } else if (now.isPaused() && (timeline.isLive() || !Settling.isSettled(now))) {
      pace.step();
    } else {
      var replaced = timeline.run().replacedBetween(0, Long.MAX_VALUE);
      boolean leftStory = replaced.filter(it -> !it.run().script().isEmpty()).isPresent();
      captions.showText(TEXTS.phrase(leftStory ? "next.story" : "next.none"));
    }
  }

  private boolean canArriveOnAllSides(InFlightMessage message, ClusterSnapshot now) {
    var to = message.link().to();
    var name = Objects.requireNonNull(message.name());
    return now.node(to).filter(NodeSnapshot::isRunning).isPresent()
        && gate.snapshots().stream()
            .skip(1)
            .allMatch(it -> StepTargets.waiting(it, name, to).isPresent());
  }

  /// Makes the run of a cluster that has just started the live one.
  public void clusterChanged() {
    var run = continuation.runOfNewCluster();
    player.clusterChanged(run);
    timeline.setLiveRun(run);
  }

  /// Must precede the timeline's frame, because it may choose another run to show.
  public void beforeFrame() {
    player.onFrame();
    if (timeline.isLive() && !running.isWorking()) {
      // An action in the past has been refused, so it replaces nothing.
      var run = timeline.liveRun();
      long after = run.steps().isEmpty() ? 0 : run.steps().getLast().begin() + 1;
      run.takeReplacedFrom(after).ifPresent(timeline::show);
    }
  }

  /// Updates the list. `isSecret` empties it, because a lesson asks what has been done.
  public void onFrame(ShownMoment showing, boolean isSecret) {
    this.isSecret = isSecret;
    player.setSecret(isSecret);
    var run = timeline.run();
    // The live view may lag behind the journal.
    int taken =
        run.stepsBefore(
            timeline.isLive() ? showing.snapshot().position() : timeline.place().position());
    boolean isManual = showing.snapshot().isManual();
    var names = showing.snapshot().names();
    var inputs = List.of(run.steps(), run.script(), names, taken, isManual, isSecret);
    if (!inputs.equals(listed)) {
      listed = inputs;
      var steps =
          Stream.concat(
              run.steps().stream().map(it -> named(it.step(), it.name())),
              run.script().stream().map(it -> named(it.command(), it.name())));
      list.set(
          isSecret
              ? new StepList(List.of(), Map.of(), names, 0, isManual)
              : new StepList(steps.toList(), notes(run.steps()), names, taken, isManual));
    }
  }

  private static Command named(Command command, String name) {
    return command instanceof Step step && !name.isEmpty()
        ? new Command.StoryStep(step, step, name)
        : command;
  }

  private static Map<Integer, String> notes(List<TakenStep> steps) {
    var notes = new HashMap<Integer, String>();
    for (int index = 0; index < steps.size(); index++) {
      if (!steps.get(index).note().isEmpty()) {
        notes.put(index, steps.get(index).note());
      }
    }
    return notes;
  }
}
