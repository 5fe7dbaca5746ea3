package hearsay.ui.graph.flight;

import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Stamp;
import hearsay.ui.draw.Surface;
import java.util.HashMap;
import java.util.Map;

/// Draws the messages that have no [Token] as dots. One that lands has its update's colour, and any
/// other is faint.
public final class MessagePainter {
  /// Above this number of dots, drawing is sped up by omitting trails and snapping dots to pixels.
  private static final int MAX_TAILS = 160;

  private static final double SMALLEST_RADIUS = 2.6;

  /// The relative size of a dot that stands for several messages.
  private static final double MERGED = 1.25;

  /// Above this number of dots, links that carry messages are not emphasised. This avoids clutter.
  public static final int MAX_ACTIVE_LINKS = 150;

  private final Palette palette;
  private final double radius;
  private final boolean hasTails;
  private final Map<Look, Stamp> filled = new HashMap<>();
  private final Stamp faint;

  /// Creates a painter with dots scaled to the font size `em`. Reduced motion disables dot trails.
  public MessagePainter(Palette palette, double em, boolean isMotionReduced) {
    this.palette = palette;
    radius = Math.clamp(em * 0.66, SMALLEST_RADIUS, 15);
    hasTails = !isMotionReduced;
    double small = Math.max(2.2, 0.36 * radius);
    faint = new Stamp(small, (surface, x, y) -> surface.disc(x, y, small, palette.link()));
  }

  private record Look(int argb, boolean isMerged) {}

  private Stamp filled(Look look) {
    double size = (look.isMerged() ? MERGED : 1) * radius;
    double outline = size + Math.max(1, radius * 0.22);
    return new Stamp(
        outline,
        (surface, x, y) -> {
          surface.disc(x, y, outline, palette.background());
          surface.disc(x, y, size, look.argb());
        });
  }

  /// The radius of a filled dot, in pixels.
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
            ? filled.computeIfAbsent(
                new Look(argb(flights, dot), flights.count(dot) > 1), this::filled)
            : faint;
    if (flights.size() > MAX_TAILS) {
      surface.stamp(stamp, at.x(), at.y());
      return;
    }
    if (hasTails && flights.lands(dot)) {
      tail(surface, flights, dot, fraction);
    }
    stamp.draw(surface, at.x(), at.y());
  }

  /// Draws a line from the sender to each message that lands, for graphs with faint or hidden
  /// links.
  void paintActiveLinks(Surface surface, FlightTable flights, long clusterNanos) {
    for (var dot = 0; dot < flights.size(); dot++) {
      double fraction = flights.fraction(dot, clusterNanos);
      double passed =
          flights.token(dot) == null ? fraction : Math.min(1, fraction / Motion.AT_CARD);
      if (flights.lands(dot) && passed > 0) {
        flights
            .route(dot)
            .part(0, passed)
            .draw(surface, Math.max(1.2, radius / 4), argb(flights, dot));
      }
    }
  }

  private int argb(FlightTable flights, int dot) {
    return BadgePainter.argb(flights.colour(dot), palette);
  }

  private void tail(Surface surface, FlightTable flights, int dot, double fraction) {
    var route = flights.route(dot);
    if (route.length() < 1) {
      return;
    }
    var head = route.at(fraction);
    var tip = route.at(Math.max(0, fraction - radius * 4.5 / route.length()));
    var steps = (int) Math.ceil(head.distance(tip) / 2);
    for (var i = steps - 1; i >= 1; i--) {
      var t = (double) i / steps;
      var at = head.toward(tip, t);
      surface.disc(
          at.x(),
          at.y(),
          0.8 * radius * (1 - 0.65 * t),
          Argb.faded(argb(flights, dot), 0.16 * (1 - t)));
    }
  }
}
