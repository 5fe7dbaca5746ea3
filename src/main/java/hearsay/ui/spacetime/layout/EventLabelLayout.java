package hearsay.ui.spacetime.layout;

import hearsay.journal.analysis.EventLabels;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.NodeMark;
import hearsay.ui.draw.Surface.Anchor;
import hearsay.ui.spacetime.layout.DiagramFrame.ArrowShape;
import hearsay.ui.spacetime.layout.DiagramFrame.Emphasis;
import hearsay.ui.spacetime.layout.DiagramFrame.EventShape;
import hearsay.ui.spacetime.layout.DiagramLabel.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Places the labels of events and the names of messages. A label takes the nearby place that the
/// fewest arrows cross. It never covers an event or another label, and is dropped instead.
final class EventLabelLayout {
  private static final double SMALLEST_PIXELS = 12;

  /// Horizontal offsets from the event, in half widths of the label, best first.
  private static final double[] SHIFTS = {0, -0.6, 0.6, -1, 1, -1.2, 1.2};

  /// Places for a name, as fractions of its arrow's length, best first.
  private static final double[] ALONG = {0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.9, 0.12};

  private final LabelLayout placed;
  private final Plot plot;
  private final double pitch;
  private final double step;
  private final double radius;
  private final List<Point> points;
  private final List<ArrowShape> arrows;
  private final List<Profile> profiles = new ArrayList<>();

  /// The side of each labelled event that has its label: -1 above the line, and 1 below.
  private final Map<DiagramEvent.Key, Integer> sides = new HashMap<>();

  private final List<Polyline> leaders = new ArrayList<>();

  /// The best place found so far for one label.
  private final class Choice {
    @Nullable DiagramLabel label;
    double cost = Double.MAX_VALUE;

    void consider(DiagramLabel candidate, double penalty) {
      if (penalty >= cost || !placed.isFree(candidate) || !isClear(candidate)) {
        return;
      }
      var total = penalty;
      var left = candidate.left();
      var right = left + candidate.width();
      for (var profile : profiles) {
        total += profile.lengthWithin(left - 2, candidate.top(), right + 2, candidate.bottom());
      }
      if (total < cost) {
        cost = total;
        label = candidate;
      }
    }
  }

  /// @param step the usual horizontal distance between events, in pixels
  /// @param points the centres of all events and markers
  EventLabelLayout(
      LabelLayout placed,
      Plot plot,
      double pitch,
      double step,
      List<Point> points,
      List<ArrowShape> arrows) {
    this.placed = placed;
    this.plot = plot;
    this.pitch = pitch;
    this.step = step;
    this.points = points;
    this.arrows = arrows;
    radius = StrokeStyles.markRadius(plot.em(), pitch);
    arrows.forEach(arrow -> avoid(arrow.course()));
  }

  /// Keeps labels off a line where possible.
  void avoid(Polyline line) {
    profiles.add(new Profile(line, plot));
  }

  /// Returns the lines that join distant labels to their events.
  List<Polyline> leaders() {
    return leaders;
  }

  /// Labels every event, and returns the number of labels that did not fit.
  int events(List<EventShape> events, EventLabels kind, Function<DiagramEvent, String> text) {
    var texts = events.stream().map(shape -> text.apply(shape.event())).toList();
    var widest = texts.stream().mapToDouble(it -> DiagramLabel.width(it, 1)).max().orElse(1);
    // Neighbours take turns above and below their line, so each label has two steps.
    var size = size(Math.min(plot.em(), 1.9 * step / (widest + 0.5)));
    var role = kind == EventLabels.BOXES ? Role.BOX : Role.EVENT;
    int dropped = 0;
    for (int i = 0; i < events.size(); i++) {
      dropped += beside(events.get(i), texts.get(i), role, size, true) ? 0 : 1;
    }
    return dropped;
  }

  /// Writes what happened at each event, such as an update or the text of a trace's event.
  void captions(List<EventShape> events, boolean isBold) {
    // The markers of a buffer are often neighbours. If space is short, they only name the
    // operation.
    var widest =
        events.stream()
            .filter(it -> bufferStep(it) != null)
            .mapToDouble(it -> DiagramLabel.width(caption(it.event()), 1))
            .max()
            .orElse(0);
    var fitting = Math.min(0.85 * plot.em(), step / (widest + 0.4));
    var isTight = fitting < Math.max(SMALLEST_PIXELS, 0.6 * plot.em());
    for (var shape : events) {
      var text = caption(shape.event());
      if (text.isEmpty() || shape.emphasis() == Emphasis.FADED) {
        continue;
      }
      var handled = bufferStep(shape);
      if (handled == null) {
        beside(shape, text, Role.ACCENT, size((isBold ? 1 : 0.85) * plot.em()), isBold);
      } else if (isTight) {
        beside(shape, handled.label(), Role.ACCENT, size(0.85 * plot.em()), isBold);
      } else {
        beside(shape, text, Role.ACCENT, size(fitting), isBold);
      }
    }
  }

  private static NodeMark.@Nullable Step bufferStep(EventShape shape) {
    var mark = shape.event().mark();
    return mark == null ? null : mark.step();
  }

  private static String caption(DiagramEvent event) {
    var mark = event.mark();
    var text = mark != null && mark.isEvent() ? mark.text() : "";
    if (!text.isEmpty()) {
      return event.sent().stream().anyMatch(arrow -> arrow.name().equals(text)) ? "" : text;
    }
    return event.received().isEmpty() ? "" : event.received().getFirst().arrivalText();
  }

  private double size(double wanted) {
    var fitting = Math.floor(Math.min(wanted, (pitch - 2 * radius) / 2.6));
    return Math.max(fitting, Math.min(SMALLEST_PIXELS, plot.em()));
  }

  private boolean beside(EventShape shape, String text, Role role, double size, boolean isBold) {
    var half = DiagramLabel.width(text, size) / 2;
    var near = (bufferStep(shape) == null ? radius : 2.6 * radius) + 0.8 * size; // clears the waits
    var far = near + 1.45 * size;
    // The upper lines have most room above, and the lower ones below.
    var outwards = shape.y() < (plot.top() + plot.bottom()) / 2 ? -1 : 1;
    int takenSide = sides.getOrDefault(shape.event().key(), 0);
    var choice = new Choice();
    for (var distance : far < pitch / 2 ? new double[] {near, far} : new double[] {near}) {
      for (var shift : SHIFTS) {
        for (var side : new int[] {outwards, -outwards}) {
          var x = shape.x() + shift * Math.max(half, size);
          var y = shape.y() + side * distance + 0.36 * size;
          var penalty =
              Math.abs(shift) * 0.6 * size
                  + (side == takenSide ? 3 * size : 0)
                  + (distance > near ? 2 * size : 0)
                  + (isAmbiguous(shape, x) ? 2 * size : 0);
          choice.consider(new DiagramLabel(x, y, Anchor.MIDDLE, text, role, size, isBold), penalty);
        }
      }
    }
    var label = choice.label;
    if (label == null) {
      return false;
    }
    sides.put(shape.event().key(), label.y() < shape.y() ? -1 : 1);
    var edge = label.y() < shape.y() ? label.bottom() : label.top();
    if (Math.abs(edge - shape.y()) > near || isAmbiguous(shape, label.x())) {
      leaders.add(Polyline.of(new Point(shape.x(), shape.y()), new Point(label.x(), edge)));
    }
    return placed.tryPlace(label);
  }

  /// Whether a label centred on `x` would be about as close to another event of the same line.
  private boolean isAmbiguous(EventShape shape, double x) {
    for (var point : points) {
      if (point.y() == shape.y()
          && Math.abs(point.x() - shape.x()) > 1
          && Math.abs(point.x() - x) < 1.5 * Math.abs(shape.x() - x)) {
        return true;
      }
    }
    return false;
  }

  private boolean isClear(DiagramLabel label) {
    var left = label.left();
    var right = left + label.width();
    if (left < 0 || label.top() < 0 || label.bottom() > plot.height()) {
      return false;
    }
    for (var point : points) {
      if (point.x() + radius > left
          && point.x() - radius < right
          && point.y() + radius > label.top()
          && point.y() - radius < label.bottom()) {
        return false;
      }
    }
    return true;
  }

  /// Writes each message's name beside its arrow.
  void names(Lanes lanes) {
    var size = size(0.85 * plot.em());
    for (var shape : arrows) {
      var name = shape.arrow().label();
      if (name.isEmpty() || shape.emphasis() == Emphasis.FADED) {
        continue;
      }
      var choice = new Choice();
      var length = shape.course().length();
      for (int i = 0; i < ALONG.length; i++) {
        var part = shape.course().upTo(ALONG[i] * length).points();
        for (int side = -1; side <= 1; side += 2) {
          var label = alongside(part.get(part.size() - 2), part.getLast(), side, name, size);
          var centre = new Point(label.x(), label.y() - 0.36 * size);
          var row = lanes.rowAt(centre.y());
          var isOnLine = row >= 0 && Math.abs(lanes.y(row) - centre.y()) < 0.7 * size;
          var penalty = i + (isOnLine ? 2 * size : 0) + (isAmbiguous(shape, centre) ? 2 * size : 0);
          choice.consider(label, penalty);
        }
      }
      if (choice.label != null) {
        placed.tryPlace(choice.label);
      }
    }
  }

  /// Whether a name centred on a point would be about as close to an arrow with another name.
  private boolean isAmbiguous(ArrowShape shape, Point centre) {
    var reach = 1.6 * shape.course().distanceTo(centre);
    return arrows.stream()
        .filter(other -> other.x1() - reach < centre.x() && centre.x() < other.x2() + reach)
        .filter(other -> !other.arrow().name().equals(shape.arrow().name()))
        .anyMatch(other -> other.course().distanceTo(centre) < reach);
  }

  /// Returns a label that just clears the segment at its end, on one of its two sides.
  private static DiagramLabel alongside(Point from, Point to, int side, String text, double size) {
    var length = Math.max(1e-6, from.distanceTo(to));
    var normalX = -side * (to.y() - from.y()) / length;
    var normalY = side * (to.x() - from.x()) / length;
    var distance =
        Math.abs(normalX) * DiagramLabel.width(text, size) / 2 + Math.abs(normalY) * 0.6 * size + 4;
    var x = to.x() + normalX * distance;
    var y = to.y() + normalY * distance + 0.36 * size;
    return new DiagramLabel(x, y, Anchor.MIDDLE, text, Role.PLAIN, size, false);
  }
}
