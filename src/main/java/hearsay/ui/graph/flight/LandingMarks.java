package hearsay.ui.graph.flight;

import static java.util.Comparator.comparingDouble;
import static java.util.stream.Collectors.joining;

import hearsay.journal.event.Link;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.landing.SlotComparison;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.style.LossSign;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// What stays of the messages that have landed: the comparisons in the dock of each card, and a
/// crossed-out message on each link that has lost one.
public final class LandingMarks {
  /// With more cards than this, marks would hide the links.
  public static final int MAX_CARDS = 12;

  /// The smallest font size from which the mark of a lost message is derived.
  private static final double MIN_LOST_EM = 15;

  private static final double GAP = 2;
  private static final int MAX_LOST_CELLS = 2;

  /// Where a lost message may stand: along its link, and beside it in its own height.
  private static final List<Double> LOSS_PLACES = List.of(0.5, 0.65, 0.35, 0.8, 0.2);

  private static final List<Double> LOSS_SIDESTEPS =
      List.of(0.0, 0.2, -0.2, 0.4, -0.4, 0.8, -0.8, 1.3, -1.3);

  /// A remark under a card.
  ///
  /// @param x the middle of the slot to which it belongs
  private record Remark(Token token, String text, int argb, double x) {}

  private record Placed(Remark remark, Box box, double font) {}

  private record Loss(Token token, Box box) {}

  private final LandingStage stage;
  private final BadgePainter small;
  private final List<Placed> remarks = new ArrayList<>();
  private final List<Loss> losses = new ArrayList<>();

  /// @param ended oldest first
  /// @param taken what the mark of a lost message avoids, such as the marks of cuts
  public LandingMarks(LandingStage stage, List<Token> ended, Collection<Box> taken) {
    this.stage = stage;
    small = new BadgePainter(stage.palette(), Math.max(MIN_LOST_EM, 0.85 * stage.em()));
    var byCard = new LinkedHashMap<String, Map<Object, Remark>>();
    var drawn =
        ended.stream().filter(it -> stage.plan().route(it.landing().link()) != null).toList();
    for (var token : drawn) {
      if (token.landing().outcome() != Outcome.LOST) {
        add(token, byCard.computeIfAbsent(token.receiver(), _ -> new LinkedHashMap<>()));
      }
    }
    byCard.forEach((node, bySlot) -> stage.dock(node).ifPresent(it -> place(bySlot.values(), it)));
    for (var token : drawn) {
      var route = stage.plan().route(token.landing().link());
      if (route != null && token.landing().outcome() == Outcome.LOST) {
        losses.add(new Loss(token, lossBounds(token, route, taken)));
      }
    }
  }

  private void add(Token token, Map<Object, Remark> bySlot) {
    for (var comparison : token.comparisons()) {
      var replica = comparison.offered().replica();
      double x = stage.slots().of(token.receiver(), replica).center().x();
      bySlot.put(
          comparison.offered().replica() == null ? "" : comparison.offered().label(),
          new Remark(token, comparison.text(), colour(token, comparison), x));
    }
    if (!token.words().isEmpty()) {
      var isTaken = token.landing().outcome() == Outcome.TAKEN;
      var argb = isTaken ? stage.palette().ink() : stage.palette().muted();
      bySlot.put(
          "",
          new Remark(token, token.words(), argb, stage.plan().box(token.receiver()).center().x()));
    }
  }

  private int colour(Token token, SlotComparison comparison) {
    if (token.landing().outcome() == Outcome.TIED) {
      return stage.palette().cutText();
    }
    return comparison.order() > 0
        ? BadgePainter.argb(comparison.offered(), stage.palette())
        : stage.palette().muted();
  }

  private void place(Collection<Remark> unordered, Box dock) {
    var room = stage.widened(dock);
    var row = new ArrayList<>(unordered.stream().sorted(comparingDouble(Remark::x)).toList());
    while (row.size() > 1 && LandingStage.MIN_FONT * ems(row) > room.width()) {
      row.removeLast();
    }
    double font = LandingStage.font(ems(row), dock, room.width() - GAP * (row.size() - 1));
    var wanted =
        row.stream()
            .map(it ->
                Box.around(
                    new Point(it.x, dock.center().y()), font * ems(List.of(it)), dock.height()));
    var boxes = LandingStage.inRow(wanted.toList(), GAP, room);
    for (int i = 0; i < row.size(); i++) {
      var box = boxes.get(i).moved(stage.inside(boxes.get(i)).x() - boxes.get(i).x(), 0);
      remarks.add(new Placed(row.get(i), (row.size() == 1 ? box : boxes.get(i)).snapped(), font));
    }
  }

  private static double ems(List<Remark> row) {
    return row.stream().mapToDouble(it -> TextWidth.of(it.text, 1) + 0.5).sum();
  }

  /// Finds the place that covers least, on the link and near its middle if possible, and on no
  /// other link.
  private Box lossBounds(Token token, Route route, Collection<Box> taken) {
    var plan = stage.plan();
    var others = new ArrayList<>(taken);
    plan.boxes().keySet().forEach(it -> others.add(stage.outline(it).grown(2)));
    plan.islands().forEach(it -> others.add(it.heading()));
    others.addAll(boxes());
    var link = token.landing().link();
    var otherLinks =
        plan.boxes().keySet().stream()
            .filter(it -> !it.equals(link.from()) && !it.equals(link.to()))
            .flatMap(it -> Stream.of(new Link(it, link.from()), new Link(it, link.to())))
            .map(plan::route)
            .filter(Objects::nonNull)
            .toList();
    var word = small.titleBounds(token.words(), route.start());
    var line = small.titleBounds(lostText(token), route.start());
    double width = Math.max(line.width(), word.width() + crossSize());
    double height = word.height() + (lostText(token).isEmpty() ? 0 : line.height() + GAP);
    var places = new ArrayList<Box>();
    for (var aside : LOSS_SIDESTEPS) {
      var lane = route.length() < 1 ? route : route.offset(aside * height);
      LOSS_PLACES.forEach(it ->
          places.add(stage.inside(Box.around(lane.at(it), width, height).grown(GAP)).grown(-GAP)));
    }
    return Collections.min(
        places,
        comparingDouble((Box it) -> it.overlapArea(others))
            .thenComparing(it -> !route.crosses(it))
            .thenComparingLong(it ->
                otherLinks.stream().filter(other -> other.crosses(it.grown(2 * GAP))).count()));
  }

  /// Returns a lost message as one line, which is low enough to lie on a single link.
  private static String lostText(Token token) {
    var texts = token.content().texts();
    return texts.stream().limit(MAX_LOST_CELLS).collect(joining(" · "))
        + (texts.size() > MAX_LOST_CELLS ? " …" : "");
  }

  private double crossSize() {
    return 1.3 * small.em();
  }

  /// The places that labels should leave uncovered.
  public List<Box> boxes() {
    var boxes = new ArrayList<Box>();
    remarks.forEach(it -> boxes.add(it.box));
    losses.forEach(it -> boxes.add(it.box));
    return boxes;
  }

  public void paint(Surface surface) {
    paint(surface, _ -> 1, List.of());
  }

  /// Paints the marks while the clock runs.
  ///
  /// @param opacity that of what a landing has left in a dock, from 0 to 1
  /// @param docked the places of the messages that have docked since, to which remarks give way
  public void paint(Surface surface, ToDoubleFunction<Token> opacity, List<Box> docked) {
    losses.forEach(it -> paint(surface, it));
    for (var placed : remarks) {
      var remark = placed.remark;
      double shown = placed.box.overlapArea(docked) > 0 ? 0 : opacity.applyAsDouble(remark.token);
      if (shown > 0) {
        surface.faded(
            shown,
            () ->
                small.paintLine(surface, remark.text, placed.font, remark.argb, false, placed.box));
      }
    }
  }

  /// The cross stands beside the word, so that the message can still be read.
  private void paint(Surface surface, Loss loss) {
    var word = small.titleBounds(loss.token.words(), loss.box.center());
    var text = lostText(loss.token);
    if (!text.isEmpty()) {
      var line = small.titleBounds(text, loss.box.center());
      int argb = BadgePainter.argb(loss.token.content().cells().getFirst(), stage.palette());
      small.paintTitle(surface, text, argb, line.moved(0, loss.box.y() - line.y()));
    }
    double y = loss.box.bottom() - word.height() / 2;
    small.paintLoss(surface, loss.token.words(), new Point(word.center().x() + crossSize() / 2, y));
    LossSign.paint(surface, stage.palette(), new Point(word.x(), y), 0.5 * small.em(), 0);
  }
}
