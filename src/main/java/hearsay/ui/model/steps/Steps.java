package hearsay.ui.model.steps;

import hearsay.base.text.Texts;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.steps.TakenStep;
import hearsay.journal.verdict.Settling;
import hearsay.run.RunController;
import hearsay.run.StepTargets;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.command.MessageCommands;
import hearsay.ui.model.command.PaceControl;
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

/// The list of steps, and the buttons *Back* and *Next*. Application thread only.
public final class Steps {
  private static final Texts TEXTS = Texts.of(Steps.class);

  private final RunController run;
  private final Timeline timeline;
  private final CommandGate gate;
  private final PaceControl pace;
  private final StoryPlayer player;
  private final Lessons lessons;
  private final Captions captions;
  private final ReadOnlyObjectWrapper<StepList> list = new ReadOnlyObjectWrapper<>(StepList.EMPTY);

  private boolean isSecret;

  /// What [#list] was made from, so that an idle frame need not make it again.
  private List<Object> listed = List.of();

  public Steps(
      RunController run,
      Timeline timeline,
      CommandGate gate,
      PaceControl pace,
      StoryPlayer player,
      Lessons lessons,
      Captions captions) {
    this.run = run;
    this.timeline = timeline;
    this.gate = gate;
    this.pace = pace;
    this.player = player;
    this.lessons = lessons;
    this.captions = captions;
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
      gate.press(this::backNow);
    }
  }

  private void backNow() {
    if (lessons.isPlaying()) {
      backInLesson();
    } else if (isSecret) {
      captions.showText(TEXTS.phrase("back.secret"));
    } else {
      captions.clear();
      run.back();
    }
  }

  private void backInLesson() {
    var from = lessons.takeBackFrom();
    var steps = timeline.liveRun().steps();
    if (from.isPresent() && !steps.isEmpty() && steps.getLast().begin() >= from.getAsLong()) {
      run.continueFrom(steps.getLast().begin(), same -> same, () -> {});
    } else {
      lessons.back();
    }
  }

  /// Plays the next step. In a lesson, it turns the page.
  public void next() {
    if (lessons.isPlaying()) {
      lessons.next();
    } else {
      gate.press(this::nextNow);
    }
  }

  private void nextNow() {
    if (lessons.isPlaying()) {
      lessons.next();
    } else {
      timeline.finishStep();
      captions.clear();
      gate.confirmation().dismiss();
      run.next(this::afterLastStep);
    }
  }

  private void afterLastStep() {
    if (!timeline.isAtEnd() && !Settling.isSettled(timeline.place().snapshot())) {
      timeline.playRest();
    } else {
      timeline.toEnd();
      goOn();
    }
  }

  /// Does what comes next by itself after the last step, or says why nothing does.
  private void goOn() {
    var now = timeline.run().journal().latest();
    var oldest = now.waiting().stream().filter(it -> canArriveOnAllSides(it, now)).findFirst();
    if (now.rounds().isManual()) {
      pace.playRound();
    } else if (oldest.isPresent()) {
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
    } else if (now.rounds().isOn() && !Settling.isSettled(now)) {
      captions.showText(TEXTS.phrase("next.rounds"));
    } else {
      captions.showText(
          TEXTS.phrase(run.script().outline().isAside() ? "next.story" : "next.none"));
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

  /// Updates the list. `isSecret` empties it, because a lesson asks what has been done.
  public void onFrame(ShownMoment showing, boolean isSecret) {
    this.isSecret = isSecret;
    player.setSecret(isSecret);
    var done = timeline.script().steps();
    var upcoming = timeline.script().upcoming();
    // The live view may lag behind the journal.
    int taken =
        timeline
            .run()
            .stepsBefore(
                timeline.isLive() ? showing.snapshot().position() : timeline.place().position());
    boolean isManual = showing.snapshot().isManual();
    var names = showing.snapshot().names();
    var inputs = List.of(done, upcoming, names, taken, isManual, isSecret);
    if (!inputs.equals(listed)) {
      listed = inputs;
      var steps =
          Stream.concat(
              done.stream().map(it -> named(it.step(), it.name())),
              upcoming.stream().map(it -> named(it.command(), it.name())));
      var rounds = RoundNumbers.of(done, timeline.run().journal().latest(), upcoming);
      list.set(
          isSecret
              ? new StepList(List.of(), Map.of(), Map.of(), names, 0, isManual)
              : new StepList(steps.toList(), notes(done), rounds, names, taken, isManual));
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
