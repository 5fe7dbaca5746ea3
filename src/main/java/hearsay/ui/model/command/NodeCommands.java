package hearsay.ui.model.command;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.Capability;
import hearsay.journal.description.CartText;
import hearsay.journal.event.Step;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.format.ConsistencyText;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Commands that read, crash, restart and remove nodes, erase their disks and set their clocks.
/// Application thread only.
///
/// @param addLogs plays the steps again with logs
public record NodeCommands(CommandGate gate, Captions captions, Notices notices, Runnable addLogs) {
  /// The clock errors that the menus offer, from slow to fast.
  public static final List<Long> CLOCK_OFFSETS_MILLIS =
      List.of(-60_000L, -10_000L, 0L, 10_000L, 60_000L);

  /// The control that a lesson must unlock before the user can set a clock.
  public static final Control CLOCK_CONTROL = Control.EVERYTHING;

  private static final Texts TEXTS = Texts.of(NodeCommands.class);

  /// Whether the current lesson has locked a control.
  public boolean isLocked(Control control) {
    return !gate.requiring(control).refusal().isEmpty();
  }

  /// Whether a step can be taken at the moment shown.
  public boolean canAct() {
    return gate.canAct();
  }

  public boolean canRead() {
    return gate.can(Capability.QUORUMS)
        && gate.snapshots().stream().allMatch(side -> side.rule().isStateBasedCounter());
  }

  /// Reads the counter at the cluster's consistency level, after any updates submitted earlier.
  public void read(String node) {
    gate.pressStep(() -> {
      if (canRead() && gate.requiring(Control.PLUS_MINUS).isOpenFor(node)) {
        gate.operate(new Step.Read(node));
      }
    });
  }

  /// Sets by how much a node's clock is fast, or slow if `offsetMillis` is negative.
  public void setClockOffset(String node, long offsetMillis) {
    gate.requiring(CLOCK_CONTROL)
        .take(
            new Step.SetClock(node, offsetMillis),
            () ->
                captions.showText(
                    TEXTS.phrase("clock.set", node, CartText.clockName(offsetMillis))));
  }

  public void crash(String node) {
    gate.requiring(Control.CRASH).take(new Step.Crash(node));
  }

  public void restart(String node) {
    gate.requiring(Control.CRASH)
        .act(
            TEXTS.get("restarting", node),
            sides -> sides.take(new Step.Restart(node)),
            _ -> captions.withdrawOutdated(),
            reason ->
                notices.add(
                    new Notice(
                        TEXTS.phrase("restart.failed", gate.latest().names().name(node), reason),
                        TEXTS.phrase("again"),
                        () -> restart(node))));
  }

  /// Erases a crashed node's log. A cluster without logs first gets them, so that there is a disk
  /// to lose.
  public void erase(String node) {
    gate.press(() -> {
      if (canAddLogs()) {
        addLogs.run();
      }
      gate.requiring(Control.CRASH).take(new Step.Erase(node));
    });
  }

  private boolean canAddLogs() {
    return !isLocked(Control.EVERYTHING)
        && gate.snapshots().stream()
            .allMatch(it -> it.rule().supportsLog() && !it.environment().isLogged());
  }

  /// Whether a node is down, and has a log on either side of a comparison or can get one.
  public boolean canErase(String node) {
    return gate.snapshots().stream()
        .anyMatch(side ->
            side.node(node)
                .filter(it -> side.environment().isRecoverable(it) || (it.isDown() && canAddLogs()))
                .isPresent());
  }

  public void remove(String node) {
    gate.requiring(Control.NODES)
        .act(
            TEXTS.get("removing", node),
            sides -> {
              var before = sides.latest();
              sides.take(new Step.Leave(node));
              return ConsistencyText.withEffect(TEXTS.get("removed", node), before, sides.latest());
            },
            captions::showText);
  }

  /// Removes a node, after confirmation if it stores updates that no other node has.
  public void askToRemove(String node) {
    gate.press(() -> removeOrAsk(node));
  }

  private void removeOrAsk(String node) {
    var loss = atRisk(node);
    if (loss.isEmpty()) {
      remove(node);
    } else if (gate.requiring(Control.NODES).isOpen()) {
      gate.confirmation()
          .ask(
              () -> gate.latest().names().in(TEXTS.get("held.alone", loss.get().text(), node)),
              () -> TEXTS.get("remove.yes"),
              () -> remove(node));
    }
  }

  /// Describes the updates that only this node stores; empty if there are none.
  public String heldOnlyBy(String node) {
    return atRisk(node).map(loss -> TEXTS.get("held.alone", loss.text(), node)).orElse("");
  }

  private Optional<UpdatesAtRisk> atRisk(String node) {
    return UpdatesAtRisk.find(Set.of(node), gate.snapshots());
  }

  /// Starts an anti-entropy round on a node, or on all running nodes if the name is empty. With
  /// gossip in rounds, it plays one round, in which all nodes take part.
  public void runRound(String node) {
    gate.press(() -> roundOrRefuse(node));
  }

  /// The control that a lesson must unlock for [#runRound].
  public Control roundControl() {
    return gate.latest().rounds().isOn() ? Control.GOSSIP : Control.EVERYTHING;
  }

  private void roundOrRefuse(String node) {
    var rounds = gate.requiring(roundControl());
    if (!rounds.isOpen()) {
      return;
    }
    if (gate.latest().rounds().isOn()) {
      rounds.take(new Step.Round(null));
    } else if (!gate.snapshots().stream().allMatch(side -> side.rule().hasAntiEntropy())) {
      captions.showText(TEXTS.phrase("round.none"));
    } else if (gate.latest().isManual()) {
      rounds.take(new Step.Round(node.isEmpty() ? null : node));
    } else {
      var done = node.isEmpty() ? TEXTS.phrase("round.all") : TEXTS.phrase("round", node);
      rounds.take(new Step.Round(node.isEmpty() ? null : node), () -> captions.showText(done));
    }
  }
}
