package hearsay.ui.graph.flight;

import static java.util.Comparator.comparingDouble;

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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

/// What stays of the messages that have landed: the comparison under each slot, and a crossed-out
/// message on each link that has lost one.
public final class LandingMarks {
  /// With more cards than this, marks would hide the links.
  public static final int MAX_CARDS = 12;

  /// How much wider than its card a row of marks may be.
  private static final double OVERHANG = 1.3;

  private static final double MIN_FONT = 11;

  /// The font size of a lost message at which its labels have [#MIN_FONT].
  private static final double MIN_LOST_EM = 15;

  /// A remark under a card.
  ///
  /// @param x the middle of the slot to which it points
  private record Remark(String text, int argb, double x) {}

  private record Placed(Remark remark, Box box, double font, boolean isAbove) {}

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
    byCard.forEach((node, bySlot) -> place(node, bySlot.values()));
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
          new Remark(comparison.text(), colour(token, comparison), x));
    }
    if (!token.words().isEmpty()) {
      var isTaken = token.landing().outcome() == Outcome.TAKEN;
      var argb = isTaken ? stage.palette().ink() : stage.palette().muted();
      bySlot.put(
          "", new Remark(token.words(), argb, stage.plan().box(token.receiver()).center().x()));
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

  private void place(String node, Collection<Remark> unordered) {
    var row = new ArrayList<>(unordered.stream().sorted(comparingDouble(Remark::x)).toList());
    double room = OVERHANG * stage.plan().box(node).width();
    while (row.size() > 1 && MIN_FONT * ems(row) > room) {
      row.removeLast();
    }
    double font =
        Math.max(MIN_FONT, Math.floor(Math.min(1.05 * stage.em(), room / Math.max(1, ems(row)))));
    double height = Math.rint(1.25 * font);
    var card = stage.plan().box(node);
    double floor = stage.slots().floor(node);
    // Under the slots of an opened card stand its peers, and a card's label may leave no room.
    var isAbove =
        stage.plan().metrics(node).isOpened()
            || (floor > card.bottom() + 1 && floor + height > stage.area().bottom());
    double y =
        isAbove
            ? stage.slots().ceiling(node, card.y()) - 0.25 * font - height / 2
            : floor + height / 2;
    var wanted =
        row.stream().map(it -> Box.around(new Point(it.x, y), font * ems(List.of(it)), height));
    var boxes = stage.inRow(wanted.toList(), 2);
    for (int i = 0; i < row.size(); i++) {
      remarks.add(new Placed(row.get(i), boxes.get(i).snapped(), font, isAbove));
    }
  }

  private static double ems(List<Remark> row) {
    return row.stream().mapToDouble(it -> TextWidth.of(it.text, 1) + 0.8).sum();
  }

  /// Finds the place on the link, near its middle, that covers least.
  private Box lossBounds(Token token, Route route, Collection<Box> taken) {
    var others = new ArrayList<>(taken);
    others.addAll(stage.plan().boxes().values());
    others.addAll(boxes());
    var size = small.bounds(token.content(), route.start());
    double word = small.titleBounds(token.words(), route.start()).width();
    return DoubleStream.of(0.5, 0.65, 0.35, 0.8, 0.2)
        .mapToObj(it ->
            Box.around(
                route.at(it), Math.max(word, size.width()), size.height() + 1.2 * stage.em()))
        .map(stage::inside)
        .min(comparingDouble(it -> it.overlapArea(others)))
        .orElseThrow();
  }

  /// The places that labels should leave uncovered.
  public List<Box> boxes() {
    var boxes = new ArrayList<Box>();
    remarks.forEach(it -> boxes.add(it.box));
    losses.forEach(it -> boxes.add(it.box));
    return boxes;
  }

  public void paint(Surface surface) {
    losses.forEach(it -> paint(surface, it));
    remarks.forEach(it -> paint(surface, it));
  }

  private void paint(Surface surface, Placed placed) {
    var box = placed.box;
    var argb = placed.remark.argb;
    double corner = 0.35 * placed.font;
    double x = Math.clamp(placed.remark.x, box.x() + corner, box.right() - corner);
    var isAbove = placed.isAbove;
    double y = isAbove ? box.bottom() - 1 : box.y() + 1;
    surface.arrowhead(x, y, 0, (isAbove ? 0.35 : -0.35) * placed.font, corner, argb);
    box.draw(surface, corner, 0, stage.palette().surface());
    box.draw(surface, corner, 2, argb);
    surface.centred(
        placed.remark.text, box.center().x(), box.center().y(), placed.font, true, argb);
  }

  /// The cross stands on a corner, so that the message can still be read.
  private void paint(Surface surface, Loss loss) {
    var size = small.bounds(loss.token.content(), loss.box.center());
    var body = size.moved(0, loss.box.y() - size.y());
    small.paintHollow(surface, loss.token.content(), body);
    var word = small.titleBounds(loss.token.words(), loss.box.center());
    small.paintLoss(
        surface,
        loss.token.words(),
        new Point(word.center().x(), body.bottom() + word.height() / 2));
    LossSign.paint(
        surface, stage.palette(), new Point(body.right(), body.y()), 0.6 * stage.em(), 0);
  }
}
