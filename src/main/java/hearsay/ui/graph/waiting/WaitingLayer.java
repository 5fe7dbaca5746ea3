package hearsay.ui.graph.waiting;

import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.command.MessageCommands;
import hearsay.ui.model.pulse.Approach;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// The messages that wait for the user. Each travels to its place when it is sent. JavaFX thread
/// only.
public final class WaitingLayer {
  private static final long TRAVEL_NANOS = 400_000_000;

  private record Travel(Point from, Point to, long startNanos) {
    Point at(Route link, long nanos) {
      var part = Math.clamp((double) (nanos - startNanos) / TRAVEL_NANOS, 0, 1);
      return link.carry(from, to, 1 - (1 - part) * (1 - part));
    }

    boolean isOver(long nanos) {
      return nanos - startNanos >= TRAVEL_NANOS || nanos < startNanos;
    }
  }

  private final ChipControls controls;
  private final MessageMenu menu;
  private final Map<Chip.Id, Travel> arriving = new HashMap<>();
  private final Supplier<Approach> approach;
  private List<InFlightMessage> waiting = List.of();
  private List<WaitHistory.Change> history = List.of();
  private List<Chip> chips = List.of();
  private ChipPlan.Room room = new ChipPlan.Room(CardPlan.EMPTY, new Box(0, 0, 0, 0), false);
  private boolean isRoomNew;
  private ClusterSnapshot shown = ClusterSnapshot.EMPTY;

  public WaitingLayer(MessageCommands commands, MessageMenu menu, Supplier<Approach> approach) {
    this.approach = approach;
    this.menu = menu;
    controls = new ChipControls(commands, menu);
  }

  /// The controls, which belong above the cards. Each message has a button that can take the focus.
  public Pane controls() {
    return controls;
  }

  /// Sets the space for messages.
  public void plan(CardPlan cards, Box area, boolean isContentHidden) {
    room = new ChipPlan.Room(cards, area, isContentHidden, room.areNamed());
    isRoomNew = true;
  }

  /// Sets whether messages show their types, and the stage their bytes, as *Inside* does.
  public void setNamed(boolean areNamed) {
    if (areNamed != room.areNamed()) {
      room = new ChipPlan.Room(room.cards(), room.area(), room.isContentHidden(), areNamed);
      isRoomNew = true;
      menu.setHasBytes(areNamed);
    }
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
    if (hasChanged || (!waiting.isEmpty() && (isRoomNew || hasOtherCuts(snapshot)))) {
      var before = chips;
      chips = ChipPlan.of(snapshot, history, room);
      animate(before, now);
      controls.show(chips, room, nanos);
    }
    isRoomNew = false;
    shown = snapshot;
    arriving.values().removeIf(it -> isStill || it.isOver(nanos));
    controls.onFrame(canAct, now.isLive(), nanos);
  }

  @SuppressWarnings("ReferenceEquality") // as in show
  private boolean hasOtherCuts(ClusterSnapshot next) {
    return shown.links() != next.links()
        && !LinkFrames.cutMarks(shown, room.cards())
            .equals(LinkFrames.cutMarks(next, room.cards()));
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
        arriving.put(chip.id(), new Travel(from, chip.center(), nanos));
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

  private Point center(Chip chip, long nanos) {
    var travel = arriving.get(chip.id());
    var link = chip.link();
    return travel == null ? chip.center() : travel.at(link, nanos);
  }

  /// Returns the places of the messages that have been delivered, and are on their way into their
  /// receivers. This layer no longer draws them.
  public Map<InFlightMessage, Point> leaving() {
    var leaving = new LinkedHashMap<InFlightMessage, Point>();
    for (var chip : chips) {
      Stream.concat(Stream.of(chip), chip.behind().stream())
          .filter(this::isLeaving)
          .forEach(it -> leaving.put(it.message(), it.center()));
    }
    return leaving;
  }

  /// How far the [#leaving] messages have come, from 0 to 1.
  public double progress() {
    return approach.get().progress();
  }

  private boolean isLeaving(Chip chip) {
    return approach.get().frames().contains(chip.message().frame());
  }

  private boolean isMoving(Chip chip) {
    return arriving.containsKey(chip.id()) || isLeaving(chip);
  }

  /// The places that labels should leave uncovered.
  public List<Box> boxes() {
    return chips.stream().map(Chip::box).toList();
  }

  public void paint(Surface surface, Palette palette, @Nullable FrameKey selected, long nanos) {
    for (var chip : chips) {
      if (!isMoving(chip)) {
        ChipPainter.paintTether(surface, palette, chip);
      }
    }
    for (var chip : chips) {
      chip.behind().stream()
          .filter(later -> isMoving(later) && !isLeaving(later))
          .forEach(
              later -> ChipPainter.paint(surface, palette, later, center(later, nanos), false));
      var isSelected = chip.message().frame().equals(selected);
      if (!isLeaving(chip)) {
        surface.named(
            chip::description,
            () -> ChipPainter.paint(surface, palette, chip, center(chip, nanos), isSelected));
      }
    }
    for (var chip : chips) {
      if (!chip.behind().isEmpty()) {
        ChipPainter.paintCount(surface, palette, chip);
      }
    }
  }
}
