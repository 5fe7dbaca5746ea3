package hearsay.ui.graph.flight;

import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.Highlights;
import hearsay.ui.graph.model.LinkHighlight;

/// The painter of highlights: arrows along links and a ring around the selected message.
record HighlightPainter(Palette palette, CardPlan plan) {
  private static final double RING = 5;

  void paintLinks(Surface surface, Highlights highlights) {
    for (var lit : highlights.links()) {
      var route = plan.route(lit.link());
      if (route != null) {
        var color = lit.hop() < 0 ? palette.accent() : palette.hop(lit.hop());
        arrow(surface, route, color, lit.hop() == LinkHighlight.SELECTED_FAULTY);
      }
    }
  }

  private void arrow(Surface surface, Route route, int color, boolean isFaulty) {
    var length = route.length();
    if (length < 1) {
      return;
    }
    var thickness = Math.max(2.5, 0.32 * GraphPainter.linkEm(plan.metrics()));
    if (isFaulty) {
      route.draw(surface, 2.5 * thickness, Argb.faded(color, 0.22));
    } else {
      route.draw(surface, thickness + 2.5, palette.background());
      route.draw(surface, thickness, color);
    }
    var depth = Math.min(3.6 * thickness, length / 2);
    route.chevron(surface, Math.max(0.5, 1 - 3 / length), depth, 0.6 * depth, thickness, color);
  }

  void paintRing(Surface surface, Box message, double corner) {
    message.grown(RING).draw(surface, corner + RING, 3, palette.accent());
  }
}
