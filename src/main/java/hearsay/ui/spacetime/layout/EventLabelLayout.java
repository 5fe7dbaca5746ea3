package hearsay.ui.spacetime.layout;

import hearsay.journal.spacetime.DiagramEvent;
import hearsay.ui.draw.Surface.Anchor;
import hearsay.ui.spacetime.layout.DiagramFrame.ArrowShape;
import hearsay.ui.spacetime.layout.DiagramLabel.Role;
import hearsay.ui.spacetime.layout.LabelSlots.Slot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Places the labels of events in their slots, and the names of messages beside their arrows. A
/// label never covers an event or another label. If the diagram is smaller than its [LabelPlan]
/// needs, a label may find no place, and is then counted as dropped.
final class EventLabelLayout {
  /// Places for a name, as fractions of its arrow's length, best first.
  private static final double[] ALONG = {0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.9, 0.12};

  /// The greatest distance of a name from its arrow, in multiples of its font size.
  private static final int FARTHEST = 8;

  /// The distance between an arrow and the name beside it, in pixels.
  private static final double BESIDE = 3;

  private final LabelLayout placed;
  private final LabelSlots slots;
  private final Plot plot;
  private final Lanes lanes;
  private final double size;
  private final List<Point> points;
  private final List<Line> lines = new ArrayList<>();
  private final List<Polyline> leaders = new ArrayList<>();
  private final Map<DiagramEvent.Key, DiagramLabel> boxes = new HashMap<>();
  private int dropped;

  /// An arrow or a wait, which names keep clear of.
  private record Line(String name, Polyline course) {}

  private record Place(DiagramLabel label, @Nullable Polyline leader, double cost) {}

  /// @param size the font size of the labels, in pixels
  /// @param points the centres of all events and markers
  EventLabelLayout(
      LabelLayout placed,
      LabelSlots slots,
      Plot plot,
      Lanes lanes,
      double size,
      List<Point> points) {
    this.placed = placed;
    this.slots = slots;
    this.plot = plot;
    this.lanes = lanes;
    this.size = size;
    this.points = points;
  }

  /// Keeps names off a line where possible. `name` is the line's own, or empty.
  void avoid(Polyline line, String name) {
    lines.add(new Line(name, line));
  }

  /// Returns the lines that join names to their arrows.
  List<Polyline> leaders() {
    return leaders;
  }

  boolean hasDropped() {
    return dropped > 0;
  }

  Map<DiagramEvent.Key, DiagramLabel> boxes() {
    return boxes;
  }

  void fill(Slot slot, DiagramFrame.EventShape event) {
    fill(slot, new Point(event.x(), event.y()))
        .filter(label -> label.role() == Role.BOX)
        .ifPresent(box -> boxes.put(event.event().key(), box));
  }

  /// Fills a slot or, if that is taken, one that is mirrored or leans another way. Returns the
  /// label if all of it is in view.
  Optional<DiagramLabel> fill(Slot slot, Point event) {
    // At the edge of a diagram that scrolls, another slot would be that of a neighbour.
    var own = slots.label(slot, event, size, plot.width() / size);
    var isCutOff = own.left() < 0 || own.left() + own.width() > plot.width();
    if (isCutOff && slots.mayScroll() && placed.tryPlaceCutOff(own)) {
      return Optional.empty();
    }
    for (int lean : new int[] {placed.isAtCursor(event.x()) ? -1 : slot.lean(), -1, 1}) {
      for (int side : new int[] {slot.side(), -slot.side()}) {
        var label = slots.label(slot.on(side, lean), event, size, plot.width() / size);
        if (isClear(label) && placed.tryPlace(label)) {
          return Optional.of(label);
        }
      }
    }
    dropped++;
    return Optional.empty();
  }

  private boolean isClear(DiagramLabel label) {
    // Markers do not shrink with the font, so in a small figure a slot touches its own.
    var radius = Math.min(StrokeStyles.markRadius(plot.em(), lanes.pitch()), size / 2);
    return label.left() >= 0
        && label.top() >= 0
        && label.bottom() <= plot.height()
        && points.stream().allMatch(point -> label.nearest(point).distanceTo(point) >= radius);
  }

  /// Writes a message's name at the free place that is nearest to its arrow and crosses the fewest
  /// others. A leader joins it to the arrow if it could be taken for that of another.
  ///
  /// @param isStub whether the name belongs at the tip, if there is room
  void name(ArrowShape arrow, String name, boolean isStub) {
    var text =
        new DiagramLabel(
            0, 0, Anchor.MIDDLE, name, Role.MESSAGE, slots.messageSize() * size, false);
    var best = beside(arrow.course(), text, isStub ? atTip(arrow, text) : null);
    if (best == null) {
      // What is left of a steep arrow at the edge of the view may have room only above or below.
      var middle = arrow.course().upTo(arrow.course().length() / 2).end();
      best = beside(Polyline.of(middle, new Point(middle.x() + 0.1, middle.y())), text, null);
    }
    if (best == null) {
      dropped++;
      return;
    }
    placed.tryPlace(best.label());
    if (best.leader() != null) {
      leaders.add(best.leader());
    }
  }

  /// Returns the best place along a course, or `known` if there is no better one.
  private @Nullable Place beside(Polyline course, DiagramLabel text, @Nullable Place known) {
    var best = known;
    for (int away = 0; away <= FARTHEST && (best == null || best.cost() > away * size); away++) {
      for (int i = 0; i < ALONG.length; i++) {
        var part = course.upTo(ALONG[i] * course.length());
        for (int side = -1; side <= 1; side += 2) {
          var label = alongside(part, side, BESIDE + away * text.size(), text);
          if (placed.isFree(label) && isClear(label)) {
            var place = place(label, part.end(), away > 0, i + away * size);
            best = best == null || place.cost() < best.cost() ? place : best;
          }
        }
      }
    }
    return best;
  }

  private @Nullable Place atTip(ArrowShape arrow, DiagramLabel text) {
    var tip = arrow.course().end();
    var beyond = tip.y() + Math.signum(arrow.y2() - arrow.y1()) * (text.height() / 2 + BESIDE);
    return Stream.of(
            text.at(tip.x(), beyond, Anchor.MIDDLE),
            text.at(tip.x() + 2 * BESIDE, tip.y(), Anchor.START),
            text.at(tip.x() + size, beyond, Anchor.START),
            text.at(tip.x(), beyond, Anchor.END))
        .filter(label -> placed.isFree(label) && isClear(label))
        .filter(label -> !isOnLine(label))
        .filter(label -> lines.stream().allMatch(it -> it.course().lengthWithin(label, 2) == 0))
        .map(label -> new Place(label, null, 0))
        .findFirst()
        .orElse(null);
  }

  private Place place(DiagramLabel label, Point onArrow, boolean isAway, double penalty) {
    var cost = penalty;
    var isAmbiguous = isAway;
    var isAtCrossing = false;
    for (var line : lines) {
      var isOther = !line.name().equals(label.text());
      isAtCrossing |= isOther && line.course().distanceTo(onArrow) < 0.3 * size;
      cost += 2 * line.course().lengthWithin(label, 0);
      isAmbiguous |= isOther && line.course().lengthWithin(label, BESIDE + 0.8 * size) > 0;
    }
    var centre = label.centre();
    cost += isOnLine(label) ? 4 * size : 0;
    // Close to another label, the two could be read as one.
    var padded = label.sized(label.width() + size, label.height() + size);
    cost += placed.isFree(padded.at(centre.x(), centre.y(), Anchor.MIDDLE)) ? 0 : size;
    // Right beside the arrow, a leader would be too short to be seen.
    cost += !isAmbiguous ? 0 : isAway ? size : 100 * size;
    // A leader to a crossing would point at both arrows.
    cost += isAmbiguous && isAtCrossing ? 200 * size : 0;
    var leader = Polyline.of(onArrow, label.nearest(onArrow));
    cost += boxes.values().stream().anyMatch(it -> leader.lengthWithin(it, 0) > 0) ? 200 * size : 0;
    return new Place(label, isAmbiguous ? leader : null, cost);
  }

  private boolean isOnLine(DiagramLabel label) {
    var y = label.centre().y();
    int row = lanes.rowAt(y);
    return row >= 0 && Math.abs(lanes.y(row) - y) < label.height() / 2 + 0.165 * size;
  }

  /// Moves a label to one side of the end of a line, with a gap between them.
  private static DiagramLabel alongside(Polyline line, int side, double gap, DiagramLabel label) {
    var from = line.points().get(line.points().size() - 2);
    var to = line.end();
    var length = Math.max(1e-6, from.distanceTo(to));
    var normalX = -side * (to.y() - from.y()) / length;
    var normalY = side * (to.x() - from.x()) / length;
    // The label's nearest corner faces the point, except along a level or upright line.
    var x = Math.clamp(4 * normalX, -1.0, 1.0) * label.width() / 2;
    var y = Math.clamp(4 * normalY, -1.0, 1.0) * label.height() / 2;
    return label.at(to.x() + normalX * gap + x, to.y() + normalY * gap + y, Anchor.MIDDLE);
  }
}
