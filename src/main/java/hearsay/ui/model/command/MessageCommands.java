package hearsay.ui.model.command;

import hearsay.base.text.Texts;
import hearsay.cluster.Engine;
import hearsay.cluster.settings.Capability;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Step;
import hearsay.journal.event.Step.Intercept.Action;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.text.StepText;
import hearsay.run.StepTargets;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.message.Captions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Commands that hold, deliver, drop, duplicate and send single messages. Application thread only.
public final class MessageCommands {
  /// The control that a lesson must unlock before the user can act on messages.
  public static final Control CONTROL = Control.MESSAGES;

  private static final Texts TEXTS = Texts.of(MessageCommands.class);
  private static final Texts MESSAGES = Texts.of(MessageCommands.class, "flights");

  private final CommandGate timeGate;
  private final CommandGate gate;
  private final Captions captions;

  public MessageCommands(CommandGate gate, Captions captions) {
    timeGate = gate;
    this.gate = gate.requiring(CONTROL);
    this.captions = captions;
  }

  /// Whether the current lesson forbids these commands.
  public boolean isLocked() {
    return !gate.refusal().isEmpty();
  }

  /// Whether the engine can act on a message. One for an external node has left the process, and
  /// one that was moving in the past does not survive when the run continues from there. Gossip in
  /// rounds has no steps on single messages.
  public boolean canControl(InFlightMessage message) {
    return gate.can(Capability.FAULTS)
        && !gate.latest().rounds().isOn()
        && !message.isExternal()
        && (message.waits() || gate.isLive());
  }

  public void hold(InFlightMessage message) {
    intercept(Action.HOLD, message);
  }

  public void deliver(InFlightMessage message) {
    act(message, Action.RECEIVE, Step.Deliver::new);
  }

  public void drop(InFlightMessage message) {
    act(message, Action.DROP, Step.Drop::new);
  }

  public void duplicate(InFlightMessage message) {
    act(message, Action.DUPLICATE, Step.Duplicate::new);
  }

  /// Makes a node send its whole state in manual mode: to one neighbour, or to all if `to` is null.
  public void send(String node, @Nullable String to) {
    gate.act(
        MESSAGES.get("sending", node),
        sides ->
            sides.take(
                new Step.Send(node, sides.nextMessageName(), to == null ? null : List.of(to))),
        _ -> captions.withdrawOutdated());
  }

  /// Pauses a running cluster, so that a message does not arrive while the user chooses what to do
  /// with it. Returns the action that undoes this.
  public Runnable freeze() {
    if (isLocked() || !gate.isLive() || !gate.can(Capability.TIME) || gate.latest().isPaused()) {
      return () -> {};
    }
    timeGate.command(TEXTS.get("pace.pausing"), cluster -> cluster.asCluster().time().pause());
    return () ->
        timeGate.command(
            TEXTS.get("pace.stepping"), cluster -> cluster.asCluster().time().resume());
  }

  /// A success has no caption, which would hide the message bar's account of it.
  private void act(
      InFlightMessage message, Action ifMoving, BiFunction<String, String, Step> ifWaiting) {
    var name = message.name();
    if (name == null) {
      intercept(ifMoving, message);
      return;
    }
    var to = message.link().to();
    var step = ifWaiting.apply(name, to);
    gate.act(
        StepText.of(step) + " …",
        sides ->
            // Otherwise the message was merely clicked twice.
            sides.all().stream()
                    .anyMatch(
                        it -> StepTargets.waiting(it.journal().latest(), name, to).isPresent())
                ? sides.take(step)
                : Optional.empty(),
        _ -> captions.withdrawOutdated());
  }

  private void intercept(Action action, InFlightMessage message) {
    if (gate.isOpenNow()) {
      gate.act(
          StepText.of(new Step.Intercept(action, message.link(), null)) + " …",
          sides -> {
            sides.takeEach(
                side -> new Step.Intercept(action, message.link(), like(message, side, sides)));
            return action;
          },
          _ -> captions.withdrawOutdated());
    }
  }

  /// Finds a moving message on one side. On the other side of a comparison, it is the oldest one of
  /// the same kind on the same link.
  private static FrameKey like(InFlightMessage message, Engine side, StepTargets sides) {
    var flights = side.journal().latest().flights();
    if (flights.containsKey(message.frame())) {
      return message.frame();
    }
    if (sides.all().stream()
        .noneMatch(it -> it.journal().latest().flights().containsKey(message.frame()))) {
      throw new IllegalArgumentException(TEXTS.get("frame.late"));
    }
    return flights.values().stream()
        .filter(it -> !it.waits() && it.link().equals(message.link()))
        .filter(it -> it.message().kind() == message.message().kind())
        .min(Comparator.comparingLong(InFlightMessage::sentAtNanos))
        .orElseThrow(() -> new IllegalArgumentException(MESSAGES.get("sides.moving")))
        .frame();
  }
}
