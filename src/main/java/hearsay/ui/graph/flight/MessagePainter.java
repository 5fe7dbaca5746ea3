package hearsay.ui.graph.flight;

import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Stamp;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Point;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/// Draws the messages that have no [Token]. One that lands is an arrowhead in its update's colour,
/// and any other is a faint dot.
public final class MessagePainter {
  /// Above this number of dots, drawing is sped up by snapping them to pixels.
  private static final int MAX_EXACT = 160;

  /// The number of directions in which an arrowhead can point.
  private static final int HEADINGS = 72;

  /// With more lines than this, all get thinner and paler.
  private static final double BOLD_LINES = 12;

  /// The most messages for which the rest of the way is drawn too.
  private static final int MAX_AIMED = 40;

  private static final double SMALLEST_RADIUS = 2.6;

  /// The relative size of a dot that stands for several messages.
  private static final double MERGED = 1.25;

  /// Above this number of dots, links that carry messages are not emphasised. This avoids clutter.
  public static final int MAX_ACTIVE_LINKS = 150;

  private final Palette palette;
  private final double radius;
  private final Map<Look, Stamp> filled = new HashMap<>();
  private final Stamp faint;

  /// Creates a painter with dots scaled to the font size `em`.
  public MessagePainter(Palette palette, double em) {
    this.palette = palette;
    radius = Math.clamp(em * 0.66, SMALLEST_RADIUS, 15);
    double small = Math.max(2.2, 0.36 * radius);
    faint = new Stamp(small, (surface, x, y) -> surface.disc(x, y, small, palette.link()));
  }

  /// @param heading the direction of flight, in [#HEADINGS] parts of a turn
  private record Look(int argb, boolean isMerged, long heading) {}

  private Stamp filled(Look look) {
    double size = (look.isMerged() ? MERGED : 1) * radius;
    double outline = size + Math.max(1, radius * 0.22);
    double angle = 2 * Math.PI * look.heading() / HEADINGS;
    return new Stamp(
        2 * outline,
        (surface, x, y) -> {
          arrowhead(surface, new Point(x, y), angle, outline, palette.background());
          arrowhead(surface, new Point(x, y), angle, size, look.argb());
        });
  }

  /// The triangle is longer than wide, so that its tip is not mistaken for another corner.
  private static void arrowhead(Surface surface, Point at, double angle, double size, int argb) {
    double dx = size * Math.cos(angle);
    double dy = size * Math.sin(angle);
    surface.arrowhead(at.x() - 0.7 * dx, at.y() - 0.7 * dy, 2.5 * dx, 2.5 * dy, 0.9 * size, argb);
  }

  /// About half the size of an arrowhead, in pixels.
  public double radius() {
    return radius;
  }

  /// Paints either the dots that land, or the faint ones.
  public void paint(Surface surface, FlightTable flights, boolean areLanding, long clusterNanos) {
    for (var index = flights.size() - 1; index >= 0; index--) {
      var dot = index;
      var fraction = flights.fraction(dot, clusterNanos);
      if (flights.lands(dot) == areLanding
          && !flights.isGone(dot, fraction)
          && flights.token(dot) == null) {
        surface.faded(flights.opacity(dot, fraction), () -> paint(surface, flights, dot, fraction));
      }
    }
  }

  private void paint(Surface surface, FlightTable flights, int dot, double fraction) {
    var at = flights.route(dot).at(fraction);
    var stamp =
        flights.lands(dot)
            ? filled.computeIfAbsent(look(flights, dot, fraction), this::filled)
            : faint;
    if (flights.size() > MAX_EXACT) {
      surface.stamp(stamp, at.x(), at.y());
    } else {
      stamp.draw(surface, at.x(), at.y());
    }
  }

  private Look look(FlightTable flights, int dot, double fraction) {
    var way = flights.route(dot).heading(fraction);
    double angle = Math.atan2(way.end().y() - way.start().y(), way.end().x() - way.start().x());
    long heading = Math.round(HEADINGS * angle / (2 * Math.PI));
    return new Look(argb(flights, dot), flights.count(dot) > 1, heading);
  }

  /// Draws a line to each message that lands, for graphs with faint or hidden links. It starts with
  /// a knob on the sender's edge, which the cards that it only passes lack.
  void paintActiveLinks(Surface surface, FlightTable flights, long clusterNanos) {
    var landing = IntStream.range(0, flights.size()).filter(flights::lands).toArray();
    double weight = Math.min(1, Math.sqrt(BOLD_LINES / Math.max(1, landing.length)));
    double width = Math.max(1.2, weight * radius / 3);
    for (int dot : landing) {
      double fraction = flights.fraction(dot, clusterNanos);
      double passed =
          flights.token(dot) == null ? fraction : Math.min(1, fraction / Motion.AT_CARD);
      var route = flights.route(dot);
      int argb = argb(flights, dot);
      if (passed > 0 && !flights.isGone(dot, fraction)) {
        if (landing.length <= MAX_AIMED) {
          route.part(passed, 1).draw(surface, 1, Argb.faded(argb, 0.45 * weight));
        }
        route.part(0, passed).draw(surface, width, Argb.faded(argb, weight));
        surface.disc(route.start().x(), route.start().y(), Math.max(3, 0.7 * radius), argb);
      }
    }
  }

  private int argb(FlightTable flights, int dot) {
    return BadgePainter.argb(flights.colour(dot), palette);
  }
}
