package hearsay.ui.graph.waiting;

import hearsay.journal.description.Replicas;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.command.MessageCommands;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// The messages that wait for the user. Each travels to its place when it is sent, and into its
/// receiver when it is delivered. JavaFX thread only.
public final class WaitingLayer {
  private static final long TRAVEL_NANOS = 400_000_000;

  private record Travel(Chip chip, Point from, Point to, long startNanos) {
    Point at(long nanos) {
      var part = Math.clamp((double) (nanos - startNanos) / TRAVEL_NANOS, 0, 1);
      return from.toward(to, 1 - (1 - part) * (1 - part));
    }

    boolean isOver(long nanos) {
      return nanos - startNanos >= TRAVEL_NANOS || nanos < startNanos;
    }
  }

  private final ChipControls controls;
  private final Map<Chip.Id, Travel> arriving = new HashMap<>();
  private final List<Travel> leaving = new ArrayList<>();
  private ChipPlan plan = ChipPlan.EMPTY;
  private ChipPlan.Room room =
      new ChipPlan.Room(CardPlan.EMPTY, List.of(), new Box(0, 0, 0, 0), 16, false);
  private boolean isRoomNew;
  private ClusterSnapshot shown = ClusterSnapshot.EMPTY;

  public WaitingLayer(MessageCommands commands, MessageMenu menu) {
    controls = new ChipControls(commands, menu);
  }

  /// The controls, which belong above the cards. Each message has a button that can take the focus.
  public Pane controls() {
    return controls;
  }

  /// Sets the space for messages, which avoid the cards and `labels`.
  public void plan(CardPlan cards, List<Box> labels, Box area, double em, boolean isContentHidden) {
    room = new ChipPlan.Room(cards, labels, area, em, isContentHidden);
    isRoomNew = true;
  }

  /// Follows the journal. If `isAnimated` is false, messages are at their places at once.
  @SuppressWarnings("ReferenceEquality") // snapshots share unchanged parts; equals is too slow
  public void show(ShownMoment now, boolean canAct, boolean isAnimated) {
    var nanos = now.wallNanos();
    var isStill = !isAnimated || now.isJump();
    var snapshot = now.snapshot();
    if (isRoomNew || shown.flights() != snapshot.flights()) {
      var waiting = snapshot.waiting();
      if (!waiting.isEmpty() || !plan.chips().isEmpty()) {
        var before = plan;
        plan = replan(waiting, snapshot, canAct);
        animate(before, now);
        controls.show(plan.chips(), room, nanos);
      }
      isRoomNew = false;
    }
    shown = snapshot;
    arriving.values().removeIf(it -> isStill || it.isOver(nanos));
    leaving.removeIf(it -> isStill || it.isOver(nanos));
    controls.onFrame(canAct, now.isLive(), nanos);
  }

  private ChipPlan replan(List<InFlightMessage> waiting, ClusterSnapshot snapshot, boolean canAct) {
    var labels = new ArrayList<>(room.labels());
    labels.add(controls.placeHint(room, canAct && !waiting.isEmpty()));
    var free =
        new ChipPlan.Room(room.cards(), labels, room.area(), room.em(), room.isContentHidden());
    // A new room may allow a larger size.
    var from =
        isRoomNew && plan.size() != ChipPlan.Size.LARGE && hasMoved() ? ChipPlan.EMPTY : plan;
    return from.next(waiting, Replicas.of(snapshot), free);
  }

  private boolean hasMoved() {
    return plan.chips().stream()
        .anyMatch(
            chip -> {
              var from = room.cards().find(chip.message().link().from());
              return from == null || !from.grown(1).contains(chip.link().start());
            });
  }

  private void animate(ChipPlan before, ShownMoment now) {
    var nanos = now.wallNanos();
    var old = new HashMap<Chip.Id, Chip>();
    before.chips().forEach(chip -> old.put(chip.id(), chip));
    for (var chip : plan.chips()) {
      if (!old.containsKey(chip.id())) {
        var from = origin(chip, old, now.clusterNanos());
        arriving.put(chip.id(), new Travel(chip, from, chip.box().center(), nanos));
      }
    }
    plan.chips().forEach(chip -> old.remove(chip.id()));
    var delivered = delivered(now);
    for (var chip : old.values()) {
      var receiver = room.cards().find(chip.message().link().to());
      if (receiver != null && delivered.contains(chip.message().frame())) {
        leaving.add(new Travel(chip, center(chip, nanos), receiver.center(), nanos));
      }
    }
  }

  /// A duplicate starts at its original, a held message where it was, and others at their sender.
  private Point origin(Chip chip, Map<Chip.Id, Chip> old, long clusterNanos) {
    var original = old.get(new Chip.Id(chip.id().name(), chip.id().link(), 0));
    if (original != null) {
      return original.box().center();
    }
    var moving = shown.flights().get(chip.message().frame());
    if (moving == null || shown.isManual()) {
      return chip.link().start();
    }
    double duration = Math.max(1, moving.dueNanos() - moving.sentAtNanos());
    return chip.link().at(Math.clamp((clusterNanos - moving.sentAtNanos()) / duration, 0, 1));
  }

  private static Set<FrameKey> delivered(ShownMoment now) {
    return now.fresh().stream()
        .<FrameKey>mapMulti(
            (entry, frames) -> {
              if (entry.event() instanceof JournalEvent.FrameDelivered delivery) {
                frames.accept(delivery.frame());
              }
            })
        .collect(Collectors.toSet());
  }

  private Point center(Chip chip, long nanos) {
    var travel = arriving.get(chip.id());
    return travel == null ? chip.box().center() : travel.at(nanos);
  }

  /// The places that labels should leave uncovered.
  public List<Box> boxes() {
    return plan.chips().stream().map(Chip::box).toList();
  }

  public void paint(Surface surface, Palette palette, @Nullable FrameKey selected, long nanos) {
    for (var chip : plan.chips()) {
      if (!arriving.containsKey(chip.id()) && plan.size() != ChipPlan.Size.TITLE) {
        ChipPainter.paintTether(surface, palette, chip);
      }
    }
    for (var chip : plan.chips()) {
      var isSelected = chip.message().frame().equals(selected);
      surface.named(
          chip::description,
          () -> ChipPainter.paint(surface, palette, chip, center(chip, nanos), isSelected));
    }
    leaving.forEach(it -> ChipPainter.paint(surface, palette, it.chip(), it.at(nanos), false));
  }
}
