package hearsay.ui.graph.waiting;

import hearsay.journal.Journal;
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
  private List<InFlightMessage> waiting = List.of();
  private List<WaitHistory.Change> history = List.of();
  private List<Chip> chips = List.of();
  private ChipPlan.Room room = new ChipPlan.Room(CardPlan.EMPTY, new Box(0, 0, 0, 0), false);
  private boolean isRoomNew;
  private ClusterSnapshot shown = ClusterSnapshot.EMPTY;

  public WaitingLayer(MessageCommands commands, MessageMenu menu) {
    controls = new ChipControls(commands, menu);
  }

  /// The controls, which belong above the cards. Each message has a button that can take the focus.
  public Pane controls() {
    return controls;
  }

  /// Sets the space for messages.
  public void plan(CardPlan cards, Box area, boolean isContentHidden) {
    room = new ChipPlan.Room(cards, area, isContentHidden);
    isRoomNew = true;
  }

  /// Follows the journal. If `isAnimated` is false, messages are at their places at once.
  @SuppressWarnings("ReferenceEquality") // snapshots share unchanged parts; equals is too slow
  public void show(ShownMoment now, Journal journal, boolean canAct, boolean isAnimated) {
    var nanos = now.wallNanos();
    var isStill = !isAnimated || now.isJump();
    var snapshot = now.snapshot();
    var next = shown.flights() == snapshot.flights() ? waiting : snapshot.waiting();
    var hasChanged = !next.equals(waiting);
    if (hasChanged) {
      waiting = next;
      history = next.isEmpty() ? List.of() : WaitHistory.of(journal, snapshot);
    }
    if (hasChanged || (isRoomNew && !waiting.isEmpty())) {
      var before = chips;
      chips = ChipPlan.of(snapshot, history, room);
      animate(before, now);
      controls.show(chips, room, nanos);
    }
    isRoomNew = false;
    shown = snapshot;
    arriving.values().removeIf(it -> isStill || it.isOver(nanos));
    leaving.removeIf(it -> isStill || it.isOver(nanos));
    controls.onFrame(canAct, now.isLive(), nanos);
  }

  private static Map<Chip.Id, Chip> byId(List<Chip> chips) {
    var all = new HashMap<Chip.Id, Chip>();
    for (var chip : chips) {
      all.put(chip.id(), chip);
      chip.behind().forEach(later -> all.put(later.id(), later));
    }
    return all;
  }

  private void animate(List<Chip> before, ShownMoment now) {
    var nanos = now.wallNanos();
    var old = byId(before);
    var current = byId(chips);
    for (var chip : current.values()) {
      if (!old.containsKey(chip.id())) {
        var from = origin(chip, old, now.clusterNanos());
        arriving.put(chip.id(), new Travel(chip, from, chip.center(), nanos));
      }
    }
    old.keySet().removeAll(current.keySet());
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
      return original.center();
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
    return travel == null ? chip.center() : travel.at(nanos);
  }

  /// The places that labels should leave uncovered.
  public List<Box> boxes() {
    return chips.stream().map(Chip::box).toList();
  }

  public void paint(Surface surface, Palette palette, @Nullable FrameKey selected, long nanos) {
    for (var chip : chips) {
      if (!arriving.containsKey(chip.id())) {
        ChipPainter.paintTether(surface, palette, chip);
      }
    }
    for (var chip : chips) {
      chip.behind().stream()
          .filter(later -> arriving.containsKey(later.id()))
          .forEach(
              later -> ChipPainter.paint(surface, palette, later, center(later, nanos), false));
      var isSelected = chip.message().frame().equals(selected);
      surface.named(
          chip::description,
          () -> ChipPainter.paint(surface, palette, chip, center(chip, nanos), isSelected));
    }
    for (var chip : chips) {
      if (!chip.behind().isEmpty()) {
        ChipPainter.paintCount(surface, palette, chip);
      }
    }
    leaving.forEach(it -> ChipPainter.paint(surface, palette, it.chip(), it.at(nanos), false));
  }
}
