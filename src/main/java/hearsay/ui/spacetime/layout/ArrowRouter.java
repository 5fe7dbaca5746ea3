package hearsay.ui.spacetime.layout;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Bends arrows around other events and away from each other, because an arrow through an event
/// would suggest a cause. Each arrow takes the plainest course that is free, or else the least bad.
///
/// It works on a sheet with the proportions of the [LabelPlan], which is then stretched over the
/// plot. So a course does not depend on the diagram's size, or on the steps that follow it. A
/// question has a sheet with its own proportions instead, because no arrow may cross a box.
final class ArrowRouter {
  /// The least distance between arrows that run side by side, and between an arrow and the edge of
  /// an event, in ems.
  private static final double GAP_EM = 0.3;

  /// How far two arrows may run together where they start or cross, in ems.
  private static final double SHARED_EM = 2;

  /// The cost of a pixel of missing distance to an event, relative to a pixel of shared course.
  private static final double TOUCH_COST = 200;

  /// The cost of a pixel that runs through a label, which only decides between free courses.
  private static final double BLEMISH_COST = 0.001;

  /// The same in a question, whose captions decide its answers.
  private static final double CAPTION_COST = 2;

  /// The cost of a pixel in which two arrows cannot be told apart.
  private static final double ON_TOP_COST = 20;

  private static final double[] BOWS = {0.12, -0.12, 0.24, -0.24, 0.36, -0.36};

  /// Positions between two lines, as fractions of their distance.
  private static final double[] CHANNELS = {0.5, 0.36, 0.64, 0.24, 0.76, 0.43, 0.57, 0.17, 0.83};

  /// The distances within which an arrow turns into its channel, in steps.
  private static final double[] TURNS = {2, 0.6, 4, 1.2, 0.2};

  /// The least distance between lines that leaves room for channels, in ems.
  private static final double CHANNEL_PITCH_EM = 2.5;

  /// The most courses to try in one picture. Beyond it, arrows stay straight.
  private static final int MAX_TRIES = 9_000;

  /// The most places to try for crossing the lines between sender and receiver.
  private static final int CROSSINGS = 7;

  /// The courses to try for an arrow that only crosses a label.
  private static final int TRIES_AROUND_LABELS = 50;

  /// The cost of a pixel that runs through an answer box, and the distance to keep in pixels.
  private static final double BOX_COST = 10_000;

  private static final double BOX_MARGIN = 3;

  /// The distances at which a [Detour] passes boxes and events, in ems.
  private static final double[] DETOURS = {1.1, 0.7, 1.5, 0.3};

  /// The font size of the sheet, in its own pixels.
  static final double EM = 16;

  /// Where the sheet lies on the plot: the place of its origin, and the size of one of its pixels.
  record Sheet(Point origin, double scaleX, double scaleY) {
    Point toPlot(Point point) {
      return new Point(origin.x() + point.x() * scaleX, origin.y() + point.y() * scaleY);
    }

    /// Rounds the result, because a rounding error could decide between two equal courses.
    Point fromPlot(Point point) {
      return new Point(
          Math.rint((point.x() - origin.x()) / scaleX * 7) / 7,
          Math.rint((point.y() - origin.y()) / scaleY * 7) / 7);
    }
  }

  private final Sheet sheet;
  private final Plot plot;
  private final double pitch;
  private final double step;
  private final double clearance;
  private final Map<Point, List<DiagramLabel>> events;
  private final List<DiagramLabel> boxes;
  private final List<Profile> routed = new ArrayList<>();
  private final List<Point> tips = new ArrayList<>();
  private int tries;

  /// @param plot the part of the sheet in which arrows are compared
  /// @param step the horizontal distance between consecutive events on the sheet
  /// @param events the centres of all events and markers on the sheet, with their labels
  ArrowRouter(
      Sheet sheet, Plot plot, double pitch, double step, Map<Point, List<DiagramLabel>> events) {
    this.sheet = sheet;
    this.plot = plot;
    this.pitch = pitch;
    this.step = step;
    this.events = events;
    boxes =
        events.values().stream()
            .flatMap(List::stream)
            .filter(it -> it.role() == DiagramLabel.Role.BOX)
            .toList();
    clearance = StrokeStyles.markRadius(plot.em(), pitch) + GAP_EM * plot.em();
  }

  /// Returns the course of an arrow on the plot. One that ends in the air may end higher or lower.
  Polyline route(Point from, Point to, boolean endsInAir) {
    var course = search(sheet.fromPlot(from), sheet.fromPlot(to), endsInAir);
    var points = new ArrayList<>(course.points().stream().map(sheet::toPlot).toList());
    points.set(0, from);
    points.set(points.size() - 1, new Point(to.x(), endsInAir ? points.getLast().y() : to.y()));
    return new Polyline(points);
  }

  private Polyline search(Point from, Point to, boolean endsInAir) {
    var near = new ArrayList<Point>();
    var labels = new ArrayList<DiagramLabel>();
    for (var it : events.keySet()) {
      labels.addAll(
          it.x() <= to.x() || !boxes.isEmpty() ? events.getOrDefault(it, List.of()) : List.of());
      var isBetween = it.x() > from.x() - clearance && it.x() < to.x() + clearance;
      if (isBetween && it.distanceTo(from) > 1 && it.distanceTo(to) > 1) {
        near.add(it);
      }
    }
    var candidates = new ArrayList<Supplier<Polyline>>();
    var ends = new ArrayList<Point>();
    for (int i = 0; i < (endsInAir ? CHANNELS.length : 1); i++) {
      var end = new Point(to.x(), to.y() + (CHANNELS[i] - 0.5) * pitch);
      ends.add(end);
      candidates.add(() -> Polyline.of(from, end));
    }
    var free = ends.stream().filter(end -> !endsInAir || tipCost(end) == 0).limit(2).toList();
    if (!boxes.isEmpty()) {
      for (var end : free) {
        addBows(candidates, from, end);
        addDetours(candidates, from, end, near, labels);
        addDetours(candidates, from, end, near, boxes);
      }
    }
    int assured = boxes.isEmpty() ? 0 : candidates.size();
    free.forEach(end -> addCurves(candidates, from, end));
    var best = Polyline.of(from, to);
    var lowest = Double.MAX_VALUE;
    int most = candidates.size();
    for (int i = 0; i < most && lowest > 0 && (tries < MAX_TRIES || i < assured); i++) {
      tries++;
      var line = candidates.get(i).get();
      var cost = cost(line, near, lowest) + (endsInAir ? tipCost(line.end()) : 0);
      var total = cost < lowest ? cost + blemish(line, near, labels) : cost;
      if (total < lowest) {
        lowest = total;
        best = line;
        most = cost == 0 ? Math.min(candidates.size(), TRIES_AROUND_LABELS) : candidates.size();
      }
    }
    routed.add(new Profile(best, plot));
    if (endsInAir) {
      tips.add(best.end());
    }
    return best;
  }

  /// Returns a small cost for crossing labels, and for passing labelled events closely.
  private double blemish(Polyline line, List<Point> near, List<DiagramLabel> labels) {
    if (labels.isEmpty()) {
      return 0;
    }
    var crossed = labels.stream().mapToDouble(it -> line.lengthWithin(it, 1)).sum();
    var close = near.stream().filter(it -> line.distanceTo(it) < 1.5 * clearance).count();
    return (boxes.isEmpty() ? BLEMISH_COST : CAPTION_COST) * (crossed + close * plot.em());
  }

  private double tipCost(Point tip) {
    return tips.stream().filter(it -> it.distanceTo(tip) < 0.6 * plot.em()).count() * plot.em();
  }

  private void addDetours(
      List<Supplier<Polyline>> candidates,
      Point from,
      Point to,
      List<Point> near,
      List<DiagramLabel> labels) {
    for (var ems : DETOURS) {
      var margin = ems * plot.em();
      var detour = new Detour(from, to);
      labels.forEach(label -> detour.avoid(label, margin));
      near.forEach(event -> detour.avoid(event, clearance + margin / 2));
      candidates.add(() -> detour.shortest().rounded(12 * margin));
      candidates.add(() -> detour.shortest().rounded(3 * margin));
    }
  }

  private static void addBows(List<Supplier<Polyline>> candidates, Point from, Point to) {
    var dx = to.x() - from.x();
    var dy = to.y() - from.y();
    for (var bow : BOWS) {
      var middle = new Point(from.x() + (0.5 - bow) * dx, from.y() + (0.5 + bow) * dy);
      candidates.add(() -> Polyline.of(from, middle, to).rounded());
    }
  }

  private void addCurves(List<Supplier<Polyline>> candidates, Point from, Point to) {
    addBows(candidates, from, to);
    var dx = to.x() - from.x();
    var dy = to.y() - from.y();
    if (pitch < CHANNEL_PITCH_EM * plot.em()) {
      return;
    }
    // Leave and arrive steeply, and run between the lines.
    var down = dy < 0 ? -pitch : pitch;
    for (var turn :
        Arrays.stream(TURNS).map(it -> Math.min(it * step, dx / 3)).distinct().toArray()) {
      for (var channel : CHANNELS) {
        var out = new Point(from.x() + turn, from.y() + channel * down);
        if (Math.abs(dy) < 1.01 * pitch) {
          var in = new Point(to.x() - turn, out.y());
          candidates.add(() -> Polyline.of(from, out, in, to).rounded());
          continue;
        }
        var lastLine = from.y() + (Math.ceil(Math.abs(dy) / pitch - 0.01) - 1) * down;
        var in = new Point(to.x() - turn, lastLine + channel * down);
        candidates.add(() -> Polyline.of(from, out, in, to).rounded());
        for (int i = 0; i < CROSSINGS; i++) {
          var x = out.x() + (in.x() - out.x()) * (i + 1) / (CROSSINGS + 1);
          var half = Math.min(turn / 2, (in.x() - out.x()) / (CROSSINGS + 1));
          var leave = new Point(x - half, out.y());
          var enter = new Point(x + half, in.y());
          candidates.add(() -> Polyline.of(from, out, leave, enter, in, to).rounded());
        }
      }
    }
  }

  /// Returns 0 for a free course. It stops adding once the cost has reached `limit`.
  private double cost(Polyline line, List<Point> near, double limit) {
    double cost = 0;
    for (int i = 0; i < boxes.size() && cost < limit; i++) {
      var close = line.lengthWithin(boxes.get(i), BOX_MARGIN);
      cost += close == 0 ? 0 : TOUCH_COST * close + BOX_COST * line.lengthWithin(boxes.get(i), 1);
    }
    for (int i = 0; i < near.size() && cost < limit; i++) {
      cost += TOUCH_COST * Math.max(0, clearance - line.distanceTo(near.get(i)));
    }
    if (cost < limit) {
      var profile = new Profile(line, plot);
      var shared = Math.min(SHARED_EM * plot.em(), 0.4 * line.length());
      // The latest arrows are the likeliest to run beside this one.
      for (int i = routed.size() - 1; i >= 0 && cost < limit; i--) {
        var beside = profile.lengthBeside(routed.get(i), GAP_EM * plot.em());
        if (beside > 0.7 * shared) {
          var onTop = profile.lengthBeside(routed.get(i), GAP_EM * plot.em() / 2) - 0.7 * shared;
          cost += Math.max(0, beside - shared) + ON_TOP_COST * Math.max(0, onTop);
        }
      }
    }
    return cost;
  }
}
