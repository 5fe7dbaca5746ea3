package hearsay.ui.graph.flight;

import hearsay.ui.draw.Palette;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

  /// Moves a box into the area, with room for a frame at its sides.
  Box inside(Box box) {
    var local = box.moved(-area.x(), -area.y());
    double x = local.clampedTo(area.width(), area.height(), 0.3 * em()).x();
    double y = local.clampedTo(area.width(), area.height(), 0).y();
    return new Box(area.x() + x, area.y() + y, box.width(), box.height());
  }

  /// Moves boxes sideways, keeping their order, so that they neither overlap nor leave the area.
  List<Box> inRow(List<Box> wanted, double gap) {
    var row = new ArrayList<Box>();
    double pushed = 0;
    for (var box : wanted) {
      double dx = row.isEmpty() ? 0 : Math.max(0, row.getLast().right() + gap - box.x());
      row.add(box.moved(dx, 0));
      pushed += dx;
    }
    double back = pushed / Math.max(1, row.size());
    if (row.isEmpty()) {
      return List.copyOf(row);
    }
    var first = row.getFirst();
    var whole =
        new Box(first.x() - back, first.y(), row.getLast().right() - first.x(), first.height());
    var placed = inside(whole);
    return row.stream()
        .map(it -> it.moved(placed.x() - first.x(), placed.y() - first.y()))
        .toList();
  }
}
