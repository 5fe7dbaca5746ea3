package hearsay.ui.model.steps;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Settling;
import hearsay.run.StepTargets;
import hearsay.run.UnwrittenPress;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.command.MessageCommands;
import hearsay.ui.model.command.PaceControl;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import java.util.Objects;
import java.util.Optional;

/// Decides what *Next* does when no step, words or scene follow. Application thread only.
public record AfterLastStep(
    Timeline timeline, CommandGate gate, PaceControl pace, StoryPlayer player, Captions captions) {
  private static final Texts TEXTS = Texts.of(AfterLastStep.class);

  /// An action, and its description for the presenter's notes.
  record Move(Phrase description, Runnable action) {}

  /// @param showEnd shows that the story has ended
  void play(Runnable showEnd) {
    if (!timeline.isAtEnd() && !Settling.isPlayedOut(timeline.place().snapshot())) {
      timeline.playRest();
    } else {
      timeline.toEnd();
      move(showEnd).action().run();
    }
  }

  /// Returns what comes next by itself, or a move that says why nothing does.
  Move move(Runnable showEnd) {
    var outline = timeline.script().outline();
    boolean isLecture = timeline.run().scene().isStory() && outline.hasWords();
    boolean hasEnded =
        timeline.script().unwrittenPress().equals(Optional.of(UnwrittenPress.End.OF_STORY));
    var end = new Move(TEXTS.phrase(hasEnded ? "notes.ended" : "notes.end"), showEnd);
    var now = timeline.run().journal().latest();
    var oldest = now.waiting().stream().filter(it -> canArriveOnAllSides(it, now)).findFirst();
    if (outline.press().isPresent()
        && (isLecture || timeline.run().isHeld(timeline.place().taken()))) {
      return end;
    } else if (now.rounds().isManual()) {
      return new Move(TEXTS.phrase("notes.round"), pace::playRound);
    } else if (oldest.isPresent()) {
      return new Move(
          TEXTS.phrase("notes.deliver"),
          () -> new MessageCommands(gate, captions).deliver(oldest.get()));
    } else if (!now.waiting().isEmpty()) {
      return say("next.blocked");
    } else if (now.isManual() && timeline.isLive() && player.ownsRun()) {
      return new Move(end.description(), () -> offerGossip(showEnd));
    } else if (now.isManual()) {
      return isLecture || outline.press().isPresent() ? end : say("next.manual");
    } else if (now.isPaused() && (timeline.isLive() || !Settling.isSettled(now))) {
      return new Move(TEXTS.phrase("notes.change"), pace::step);
    } else if (now.rounds().isOn() && !Settling.isSettled(now)) {
      return say("next.rounds");
    }
    return isLecture || outline.press().isPresent() ? end : say("next.none");
  }

  private Move say(String key) {
    var reason = TEXTS.phrase(key);
    return new Move(reason, () -> captions.showText(reason));
  }

  /// A broken law often gives a wrong value only once the nodes have merged.
  private void offerGossip(Runnable showEnd) {
    showEnd.run();
    Runnable resume = () -> gate.take(new Step.SetManual(false));
    captions.offer(
        TEXTS.phrase("story.end"), new Caption.Run(TEXTS.phrase("story.resume"), resume));
  }

  private boolean canArriveOnAllSides(InFlightMessage message, ClusterSnapshot now) {
    var to = message.link().to();
    var name = Objects.requireNonNull(message.name());
    return now.node(to).filter(NodeSnapshot::isRunning).isPresent()
        && gate.snapshots().stream()
            .skip(1)
            .allMatch(it -> StepTargets.waiting(it, name, to).isPresent());
  }
}
