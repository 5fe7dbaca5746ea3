package hearsay.ui.graph.link;

import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import java.util.stream.Stream;

/// The line styles of a degraded link: gaps for loss, long dashes and a label for delay, and a
/// double line for duplication.
///
/// @param thickness the unit of line widths and label sizes, in pixels
record LinkStrokes(Surface surface, LinkDegradation degradation, double thickness) {
  private static final double SMALLEST_GAP = 4;

  /// The length of a dash plus its gap, in pixels. At this length, the gaps for 5 % and 20 %
  /// message loss look different.
  private static final double PERIOD = 30;

  private static final double DELAYED_PERIOD = 90;

  /// The font size of a delay label, relative to `thickness`.
  private static final double LABEL_SIZE = 4.6;

  /// @param factor the width relative to `thickness`
  void draw(Route route, double factor, int color) {
    if (degradation.duplication() > 0) {
      var width = Math.max(0.6, 0.6 * factor) * thickness;
      line(route.offset(1.1 * thickness), width, color);
      line(route.offset(-1.1 * thickness), width, color);
    } else {
      line(route, factor * thickness, color);
    }
  }

  private void line(Route route, double thick, int color) {
    if (degradation.loss() == 0 && degradation.delay().isEmpty()) {
      route.draw(surface, thick, color);
      return;
    }
    // Even a short link must show a gap.
    var longest = Math.max(3 * SMALLEST_GAP, 0.4 * route.length());
    var period = Math.min(longest, degradation.delay().isEmpty() ? PERIOD : DELAYED_PERIOD);
    var gap = Math.clamp(degradation.loss() * period, SMALLEST_GAP, period - SMALLEST_GAP);
    route.dashes(surface, thick, period - gap, gap, color);
  }

  /// Draws the delay label near one end of the link, because other links cross in the middle.
  void paintDelay(Route route, Palette palette) {
    labelPositions(route).findFirst().ifPresent(place -> paintDelay(place, palette));
  }

  /// Candidate bounds for the delay label, best first; empty if there is no delay or no space.
  Stream<Box> labelPositions(Route route) {
    var size = LABEL_SIZE * thickness;
    var width = 0.7 * size * degradation.delay().length();
    if (degradation.delay().isEmpty() || route.length() < 2 * size) {
      return Stream.empty();
    }
    // A label that would hide a short link goes above it.
    var isHidden =
        Math.abs(route.end().x() - route.start().x()) < width + 2 * size
            && Math.abs(route.end().y() - route.start().y()) < 2 * size;
    var above = Math.min(route.start().y(), route.end().y()) - size;
    var near = Math.clamp(0.6 * width / route.length(), 0.2, 0.5);
    return Stream.of(near, 1 - near, 0.5)
        .map(route::at)
        .map(on -> Box.around(isHidden ? new Point(on.x(), above) : on, width, 1.3 * size));
  }

  void paintDelay(Box place, Palette palette) {
    var size = LABEL_SIZE * thickness;
    var at = place.center();
    place.draw(surface, 4, 0, palette.background());
    surface.text(
        degradation.delay(),
        at.x(),
        at.y() + 0.35 * size,
        Surface.Anchor.MIDDLE,
        size,
        true,
        palette.muted());
  }
}
