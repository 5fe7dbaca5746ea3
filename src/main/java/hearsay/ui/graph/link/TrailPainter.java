package hearsay.ui.graph.link;

import hearsay.engine.crdt.Tally;
import hearsay.journal.event.NodeNames;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.Trail;
import java.util.List;

/// The painter of a [Trail]. Its arrows get thinner with each hop, as the branches of a tree do, so
/// that the eye finds the way back to the origin, which has a frame and its amount.
public record TrailPainter(Palette palette, CardPlan plan, Trail trail) {
  /// The number of arrows that have the full width, and the full opacity. Beyond that, each further
  /// hop makes them thinner and paler.
  private static final double BOLD_ARROWS = 3;

  private static final double OPAQUE_ARROWS = 20;

  /// The most arrows that show through cards, and their opacity there.
  private static final int MAX_PASSING = 30;

  private static final double PASSING_OPACITY = 0.3;

  /// The width of the first hop, in pixels.
  private double trunk() {
    return Math.clamp(plan.metrics().height() / 12, 2.5, 5);
  }

  /// Paints the arrows, which belong under the cards.
  public void paintHops(Surface surface) {
    forEachArrow(
        (route, width, argb) -> paintArrow(surface, route, width, argb), Integer.MAX_VALUE);
  }

  private interface ArrowPainter {
    void paint(Route route, double width, int argb);
  }

  /// Visits the arrows, deepest first. It skips a depth if more than `most` arrows lie at or above
  /// it.
  private void forEachArrow(ArrowPainter painter, int most) {
    var hops = trail.hops();
    int reached = hops.size(); // the number of hops that are no deeper than this one
    for (int i = hops.size() - 1; i >= 0; i--) {
      var hop = hops.get(i);
      reached = hop.depth() < hops.get(reached - 1).depth() ? i + 1 : reached;
      var route = plan.route(hop.link());
      if (reached <= most && route != null && route.length() >= 1) {
        double width = trunk() * Math.min(1, Math.sqrt(BOLD_ARROWS / reached));
        double opacity = Math.clamp(OPAQUE_ARROWS / reached, 0.25, 1);
        painter.paint(route, Math.max(1, width), Argb.faded(colour(hop.colour()), opacity));
      }
    }
  }

  private static void paintArrow(Surface surface, Route route, double width, int argb) {
    double head = Math.min(0.6 * route.length(), 6 + 3 * width);
    var shaft = route.part(0, 1 - head / route.length());
    shaft.draw(surface, width, argb);
    surface.disc(route.start().x(), route.start().y(), 3 + width, argb);
    new Segment(shaft.end(), route.end()).arrowhead(surface, 0.42 * head, argb);
  }

  /// Returns a value that is equal for as long as [#paintAboveCards] draws the same.
  public Object key() {
    return trail.equals(Trail.NONE) ? List.of() : this;
  }

  /// Marks the origins, and lets the bold arrows show through the tiny cards that they only pass,
  /// which would otherwise seem to be their senders.
  public void paintAboveCards(Surface surface) {
    forEachArrow(
        (route, width, argb) -> route.draw(surface, width, Argb.faded(argb, PASSING_OPACITY)),
        plan.metrics().size() == CardSize.TINY ? MAX_PASSING : 0);
    for (var origin : trail.origins()) {
      var card = plan.find(origin.node());
      if (card != null) {
        var frame = card.grown(trunk() / 2);
        double corner = plan.metrics().corner() + trunk() / 2;
        int argb = colour(origin.colour());
        frame.draw(surface, corner, trunk(), argb);
        if (!origin.amount().equals(Tally.ZERO)) {
          paintAmount(surface, NodeNames.signed(origin.amount()), frame, argb);
        }
      }
    }
  }

  /// The amount stands on the side of the card, where neither a name tag nor a button does.
  private void paintAmount(Surface surface, String text, Box card, int argb) {
    double size = Math.rint(Math.clamp(card.height() / 3, 14, 22));
    double half = size * (0.3 * text.length() + 0.25);
    double x = card.x() > 2 * half ? card.x() - 0.9 * half : card.right() + 0.9 * half;
    double y = card.y() + 0.7 * size;
    surface.box(x, y, half, 0.7 * size, 0.7 * size, 0, argb);
    surface.centred(text, x, y, size, true, palette.onNode());
  }

  private int colour(int index) {
    return index < 0 ? palette.ink() : palette.node(index);
  }
}
