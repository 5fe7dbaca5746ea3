package hearsay.ui.graph.flight;

import hearsay.ui.draw.Palette;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The layout in which messages land. The window, pictures and the web page all get their [Motion]s
/// and [LandingMarks] from it. Needs no JavaFX.
///
/// @param area the bounds that nothing may leave
public record LandingStage(CardPlan plan, Slots slots, Box area, Palette palette) {
  /// The smallest font size of a message, in pixels.
  private static final double MIN_EM = 13;

  /// The height of the area in the font size of messages, unless that is larger than the cards' by
  /// more than the factor.
  private static final double AREA_EMS = 24;

  private static final double MAX_SCALE = 1.35;

  /// The part of a dock's height that stays free between it and its card.
  private static final double DOCK_GAP = 0.1;

  /// The height of a dock where there is more room than the layout must keep.
  private static final double ROOMY_DOCK_EMS = 1.45;

  /// The parts of its card's width by which a dock may be wider, where that covers nothing.
  private static final List<Double> OVERHANGS = List.of(0.3, 0.2, 0.1);

  /// The smallest font size in a dock, in pixels.
  static final double MIN_FONT = 11;

  /// Returns the motion of a message, unless one of its nodes has no card.
  ///
  /// @param waitedAt where the message has waited on its link, or null if it comes from its sender
  public Optional<Motion> motion(Token token, @Nullable Point waitedAt) {
    return Optional.ofNullable(plan.route(token.landing().link()))
        .map(route -> new Motion(token, this, route, waitedAt));
  }

  double em() {
    return Math.rint(Math.max(MIN_EM, GraphPainter.dotEm(plan.metrics())));
  }

  /// Messages shrink less than the cards do, so that the back row can read them between islands.
  BadgePainter badges() {
    return new BadgePainter(palette, Math.clamp(area.height() / AREA_EMS, em(), MAX_SCALE * em()));
  }

  /// Returns the strip in which messages dock at a card and leave their comparisons. It lies below
  /// the card and its label, or above them if the label leaves no room. An opened card has it above
  /// if possible, where its slots are. Empty if either place would cover something.
  public Optional<Box> dock(String node) {
    var metrics = plan.metrics(node);
    double height = metrics.dockHeight();
    if (height == 0) {
      return Optional.empty();
    }
    var card = outline(node);
    double roomy = Math.floor(ROOMY_DOCK_EMS * metrics.em());
    var heights = roomy > height && isRoomy(roomy) ? List.of(roomy, height) : List.of(height);
    return Stream.of(metrics.isOpened(), !metrics.isOpened())
        .flatMap(isAbove -> heights.stream().map(it -> strip(card, it, isAbove)))
        .filter(this::isFree)
        .findFirst();
  }

  /// Returns a dock that stands out on both sides, if a neighbour's could do so too.
  Box widened(Box dock) {
    for (double overhang : OVERHANGS) {
      double spare = overhang * dock.width();
      double left = Math.clamp(dock.x() - spare, area.x(), area.right());
      double right = Math.clamp(dock.right() + spare, area.x(), area.right());
      if (isFree(new Box(left, dock.y(), right - left, dock.height()))) {
        var wide = Box.around(dock.center(), dock.width() + spare, dock.height());
        return wide.moved(inside(wide).x() - wide.x(), 0);
      }
    }
    return dock;
  }

  private static Box strip(Box card, double height, boolean isAbove) {
    double gap = Math.rint(DOCK_GAP * height);
    return new Box(
        card.x(), isAbove ? card.y() - height : card.bottom() + gap, card.width(), height - gap);
  }

  /// Whether all cards have room for docks of a height, so that these look alike.
  private boolean isRoomy(double height) {
    var cards = plan.boxes().values();
    return cards.stream()
        .map(it -> strip(it, height, plan.metrics().isOpened()))
        .allMatch(it -> area.contains(it) && it.overlapArea(cards) == 0);
  }

  /// Returns the font size at which a text of some `ems` takes at most `width` pixels of a dock, or
  /// else [#MIN_FONT].
  static double font(double ems, Box dock, double width) {
    return Math.max(MIN_FONT, Math.floor(Math.min(0.86 * dock.height(), width / ems)));
  }

  /// Whether a box lies in the area, and covers no card, label or heading by more than rounding
  /// explains.
  boolean isFree(Box box) {
    var inner = box.grown(-1.5);
    // No label reaches further from its card than this.
    var near = inner.grown(3 * plan.metrics().em());
    return area.contains(inner)
        && plan.islands().stream().noneMatch(it -> it.heading().overlaps(inner))
        && plan.boxes().entrySet().stream()
            .filter(it -> it.getValue().overlaps(near))
            .noneMatch(it -> outline(it.getKey()).overlaps(inner));
  }

  /// Returns the bounds of a card with the labels above and below it.
  Box outline(String node) {
    var _ = slots.of(node, null); // lays out a card that has just changed
    var card = plan.box(node);
    double top = slots.ceiling(node, card.y());
    return new Box(card.x(), top, card.width(), Math.max(card.bottom(), slots.floor(node)) - top);
  }

  /// Moves a box into the area, with room for a frame at its sides.
  Box inside(Box box) {
    var local = box.moved(-area.x(), -area.y());
    double x = local.clampedTo(area.width(), area.height(), 0.3 * em()).x();
    double y = local.clampedTo(area.width(), area.height(), 0).y();
    return new Box(area.x() + x, area.y() + y, box.width(), box.height());
  }

  /// Moves boxes sideways, keeping their order, so that they neither overlap nor leave `room`. If
  /// they are too wide for it, they stand out on both sides.
  static List<Box> inRow(List<Box> wanted, double gap, Box room) {
    double spare = room.width() + gap - wanted.stream().mapToDouble(it -> it.width() + gap).sum();
    double left = room.x() + Math.min(0, spare) / 2;
    double right = room.right() - Math.min(0, spare) / 2;
    var row = new ArrayList<Box>();
    for (var box : wanted) {
      row.add(box.moved(Math.max(0, left - box.x()), 0));
      left = row.getLast().right() + gap;
    }
    for (int i = row.size() - 1; i >= 0; i--) {
      row.set(i, row.get(i).moved(Math.min(0, right - row.get(i).right()), 0));
      right = row.get(i).x() - gap;
    }
    return List.copyOf(row);
  }
}
