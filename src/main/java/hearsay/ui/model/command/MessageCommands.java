package hearsay.ui.model.command;

import hearsay.base.text.Texts;
import hearsay.cluster.ManualDelivery;
import hearsay.cluster.settings.Capability;
import hearsay.journal.event.FrameKey;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.message.Captions;
import java.util.List;
import java.util.function.BiPredicate;

/// Commands that hold, deliver, drop, duplicate and send single messages. Like all commands, they
/// also reach a comparison cluster. Application thread only.
public final class MessageCommands {
  /// The control that a lesson must unlock before the user can act on messages.
  public static final Control CONTROL = Control.MESSAGES;

  private static final Texts TEXTS = Texts.of(MessageCommands.class);
  private static final Texts MESSAGES = Texts.of(MessageCommands.class, "flights");

  private final CommandGate timeGate;
  private final CommandGate gate;
  private final Captions captions;
  private final LinkCommands links;

  public MessageCommands(CommandGate gate, Captions captions, LinkCommands links) {
    timeGate = gate;
    this.gate = gate.requiring(CONTROL);
    this.captions = captions;
    this.links = links;
  }

  /// Whether the current lesson forbids these commands.
  public boolean isLocked() {
    return !gate.refusal().isEmpty();
  }

  /// Whether the engine can act on a message. One for an external node has left the process.
  public boolean canControl(InFlightMessage message) {
    return gate.can(Capability.FAULTS) && !message.isExternal();
  }

  public void hold(InFlightMessage message) {
    act(MESSAGES.get("holding"), message, ManualDelivery::hold);
  }

  public void deliver(InFlightMessage message) {
    act(MESSAGES.get("delivering"), message, ManualDelivery::deliver);
  }

  public void drop(InFlightMessage message) {
    if (message.waits()) {
      act(TEXTS.get("frame.dropping"), message, ManualDelivery::drop);
    } else {
      links.dropFrame(message.frame(), MESSAGES.get("moving", message.link()));
    }
  }

  public void duplicate(InFlightMessage message) {
    if (message.waits()) {
      act(TEXTS.get("frame.duplicating"), message, ManualDelivery::duplicate);
    } else {
      links.duplicateFrame(message.frame(), MESSAGES.get("moving", message.link()));
    }
  }

  /// Makes a node send its whole state to some of its neighbours, during manual delivery. If either
  /// compared cluster sends only operations, neither moves.
  public void send(String node, List<String> to) {
    if (gate.snapshots().stream().anyMatch(side -> side.rule().isOperationBased())) {
      captions.showText(TEXTS.phrase("sending.operations"));
      return;
    }
    gate.command(
        MESSAGES.get("sending", node),
        cluster -> cluster.asCluster().manual().send(node, to),
        _ -> captions.withdrawOutdated());
  }

  /// Pauses a running cluster, so that a message does not arrive while the user chooses what to do
  /// with it. Returns the action that undoes this.
  public Runnable freeze() {
    if (isLocked()
        || !gate.obstacleProperty().get().isEmpty()
        || !gate.can(Capability.TIME)
        || gate.latest().isPaused()) {
      return () -> {};
    }
    timeGate.command(MESSAGES.get("holding"), cluster -> cluster.asCluster().time().pause());
    return () ->
        timeGate.command(
            MESSAGES.get("delivering"), cluster -> cluster.asCluster().time().resume());
  }

  /// A success has no caption, which would hide the message bar's account of it.
  private void act(
      String words, InFlightMessage message, BiPredicate<ManualDelivery, FrameKey> action) {
    var picked = TwinnedFrame.of(message.frame(), gate);
    gate.command(
        words + " …",
        cluster ->
            picked
                .in(cluster)
                .filter(it -> action.test(cluster.asCluster().manual(), it))
                .isPresent(),
        isDone -> {
          if (isDone) {
            captions.withdrawOutdated();
          } else if (!message.waits()) { // a waiting message was merely clicked twice
            captions.showText(TEXTS.phrase("frame.late"));
          }
        });
  }
}
