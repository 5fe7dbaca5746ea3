package hearsay.ui.graph.flight;

import hearsay.journal.event.Link;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.Highlights;
import hearsay.ui.graph.model.LinkHighlight;
import java.util.List;
import java.util.stream.Stream;

/// The painter of highlights: arrows along links, and rings around cards and the selected message.
public record HighlightPainter(Palette palette, CardPlan plan) {
  private static final double RING = 5;

  void paintLinks(Surface surface, Highlights highlights) {
    for (var lit : highlights.links()) {
      var route = plan.route(lit.link());
      if (route != null) {
        var color = lit.hop() < 0 ? palette.accent() : palette.hop(lit.hop());
        var thickness = Math.max(2.5, 0.32 * GraphPainter.linkEm(plan.metrics()));
        arrow(surface, route, thickness, color, lit.hop() == LinkHighlight.SELECTED_FAULTY);
      }
    }
  }

  /// Paints consecutive links, under the cards. The rings tell the cards on the path from those
  /// that it only passes.
  public void paintPath(Surface surface, List<Link> path) {
    var thickness = Math.clamp(plan.metrics().height() / 12, 2.5, 5);
    for (var link : path) {
      var route = plan.route(link);
      if (route != null) {
        arrow(
            surface,
            route.part(0, 1 - RING / Math.max(2 * RING, route.length())),
            thickness,
            palette.accent(),
            false);
      }
    }
    path.stream()
        .flatMap(link -> Stream.of(link.from(), link.to()))
        .distinct()
        .flatMap(node -> Stream.ofNullable(plan.find(node)))
        .forEach(card -> paintRing(surface, card, plan.metrics().corner()));
  }

  private void arrow(Surface surface, Route route, double thickness, int color, boolean isFaulty) {
    var length = route.length();
    if (length < 1) {
      return;
    }
    if (isFaulty) {
      route.draw(surface, 2.5 * thickness, Argb.faded(color, 0.22));
    } else {
      route.draw(surface, thickness + 2.5, palette.background());
      route.draw(surface, thickness, color);
    }
    var depth = Math.min(3.6 * thickness, length / 2);
    route.chevron(surface, Math.max(0.5, 1 - 3 / length), depth, 0.6 * depth, thickness, color);
  }

  void paintRing(Surface surface, Box box, double corner) {
    box.grown(RING).draw(surface, corner + RING, 3, palette.accent());
  }
}
