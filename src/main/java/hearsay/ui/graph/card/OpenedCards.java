package hearsay.ui.graph.card;

import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.event.JournalEvent;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.draw.Palette;
import hearsay.ui.graph.card.OpenedPart.Offer;
import hearsay.ui.graph.inside.NodePanels;
import hearsay.ui.graph.inside.NodePanels.Time;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/// Fills the lower parts of the opened cards, runs their timers and paces the replays of logs.
///
/// A replay begins when its restart is first shown, and runs on the frames' clock, because the
/// cluster's clock may be paused and a story's may be slowed. It shows its result at once after a
/// jump into the past, and when the node sends a message that has a delay. JavaFX thread only.
public final class OpenedCards {
  private final LabViewModel model;
  private final NodePanels panels = new NodePanels();

  /// For how long each replay that is under way has been shown.
  private final Map<String, Long> replayNanos = new HashMap<>();

  private final Map<String, OpenedPart> parts = new HashMap<>();
  private Map<String, List<ReplicaState>> replayed = Map.of();
  private long frameNanos;
  private long second;

  public OpenedCards(LabViewModel model) {
    this.model = model;
    frameNanos = model.frameNanos();
  }

  /// Moves the timers and replays on, and returns whether the cards need new models.
  public boolean onFrame(ShownMoment now) {
    long passed = model.timeline().isStepPaused() ? 0 : model.frameNanos() - frameNanos;
    frameNanos = model.frameNanos();
    replayNanos.replaceAll((_, nanos) -> nanos + passed);
    if (now.isJump()) {
      replayNanos.clear();
    }
    for (var entry : now.fresh()) {
      if (entry.event() instanceof JournalEvent.LogRecovered restart
          && (now.isLive() || !now.isJump())) {
        long late = now.isJump() ? now.wallNanos() - entry.wallMillis() * 1_000_000 : 0;
        replayNanos.put(restart.node(), Math.max(0, late));
      } else if (entry.event() instanceof JournalEvent.FrameSent sent
          && now.snapshot().hopNanos() > 0) {
        replayNanos.remove(sent.link().from());
      }
    }
    replayNanos.keySet().removeIf(node -> replayed(now, node).isEmpty());
    if (isReplaying()) {
      model.onMotion();
    }
    parts.forEach((node, part) -> {
      var panel = part.panel();
      var later =
          panel == null ? null : NodePanels.at(panel, now.snapshot(), node, now.clusterNanos());
      if (later != null && !later.equals(panel)) {
        part.show(later);
      }
    });
    boolean isDue =
        second != now.second()
            || replayed.keySet().stream()
                .anyMatch(node -> !replayed(now, node).equals(replayed.get(node)));
    second = now.second();
    return isDue;
  }

  /// Whether a replay is under way, and will go on if the user does nothing.
  public boolean isReplaying() {
    return !replayNanos.isEmpty() && !model.timeline().isStepPaused();
  }

  /// Chooses the opened nodes, and returns them as `CardMarks.withReplays` takes them.
  public Map<String, List<ReplicaState>> open(Set<String> nodes, ShownMoment now) {
    parts.keySet().retainAll(nodes);
    replayed = new HashMap<>();
    nodes.forEach(node -> replayed.put(node, replayed(now, node)));
    return replayed;
  }

  private List<ReplicaState> replayed(ShownMoment now, String node) {
    return panels.replayed(model.timeline().journal(), now.snapshot(), node, time(now, node));
  }

  private Time time(ShownMoment now, String node) {
    return new Time(OptionalLong.of(now.clusterNanos()), replayNanos.getOrDefault(node, Time.OVER));
  }

  /// Fills the lower part of a card, if the card has just been shown opened.
  public void fill(NodeCard card, ShownMoment now) {
    var shown = card.model();
    var metrics = card.metrics();
    var node = card.name();
    if (shown == null
        || metrics == null
        || !metrics.isOpened()
        || now.snapshot().node(node).isEmpty()) {
      return;
    }
    var part =
        card.openedPart(() ->
            new OpenedPart(
                node, shown.title(), model.nodes(), () -> model.choice().askForLog(true)));
    parts.put(node, part);
    place(part, metrics, shown, now);
    var concealed = model.presentation().get().concealed();
    part.show(
        panels.of(model.timeline().journal(), now.snapshot(), node, time(now, node), concealed));
  }

  private void place(OpenedPart part, CardMetrics metrics, CardModel card, ShownMoment now) {
    var cluster = now.snapshot();
    var node = cluster.node(card.name()).orElseThrow();
    boolean isRunning = node.isRunning();
    // Starting over would end a lecture or a problem, which are what hide the future.
    boolean lacksLog =
        (isRunning || card.isDown())
            && !cluster.isTraced()
            && cluster.rule().supportsLog()
            && !cluster.environment().isLogged()
            && !model.presentation().hides(Concealed.FUTURE)
            && !model.presentation().hides(Concealed.STATE);
    part.place(
        metrics,
        Palette.of(model.appearance().darkProperty().get()),
        offer(isRunning, Control.CRASH, card),
        offer(lacksLog, Control.EVERYTHING, card),
        offer(cluster.environment().isRecoverable(node), Control.CRASH, card));
  }

  private Offer offer(boolean isThere, Control control, CardModel card) {
    if (!isThere) {
      return Offer.ABSENT;
    }
    return card.isReadOnly() || model.nodes().isLocked(control) ? Offer.DISABLED : Offer.ENABLED;
  }
}
