package hearsay.ui.graph.flight;

import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Stamp;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Point;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/// The painter that draws messages without a badge as dots. A message that carries new state is
/// drawn as a filled dot. A redundant message is drawn as a small, hollow grey dot.
public final class MessagePainter {
  /// Above this number of dots, drawing is sped up by omitting trails and snapping dots to pixels.
  private static final int MAX_TAILS = 160;

  private static final double SMALLEST_RADIUS = 2.6;

  /// The largest radius of a message that accompanies a large badge, in pixels.
  private static final double FOLLOWER_RADIUS = 6;

  /// Above this number of dots, links that carry messages are not emphasised. This avoids clutter.
  public static final int MAX_ACTIVE_LINKS = 150;

  private final Palette palette;
  private final double radius;
  private final boolean hasTails;
  private final Stamp equalsSign;

  private final Map<MessageShape, Map<Style, Stamp>> stamps = new EnumMap<>(MessageShape.class);

  private enum Style {
    FILLED,
    FILLED_LARGE,
    HOLLOW,
    HOLLOW_PALE
  }

  /// Creates a painter with dots scaled to the font size `em`. Reduced motion disables dot trails.
  public MessagePainter(Palette palette, double em, boolean isMotionReduced) {
    this.palette = palette;
    this.radius = Math.max(SMALLEST_RADIUS, Math.min(15, em * 0.66));
    this.hasTails = !isMotionReduced;
    this.equalsSign = new Stamp(radius + 1, this::paintEqualsSign);
  }

  /// The radius of the largest kind of dot, in pixels.
  public double radius() {
    return radius;
  }

  /// Paints all messages except those whose indexes are in `badges`.
  public void paint(Surface surface, FlightTable flights, Set<Integer> badges, long clusterNanos) {
    for (var index = flights.size() - 1; index >= 0; index--) {
      var dot = index;
      var fraction = flights.fraction(dot, clusterNanos);
      if (!flights.isGone(dot, fraction) && !badges.contains(dot)) {
        surface.faded(
            flights.opacity(dot, fraction), () -> paintDot(surface, flights, dot, fraction));
      }
    }
  }

  private void paintDot(Surface surface, FlightTable flights, int dot, double fraction) {
    var isCrowded = flights.size() > MAX_TAILS;
    var x = flights.x(dot, fraction);
    var y = flights.y(dot, fraction);
    var color = color(flights, dot);
    if (flights.isFollower(dot)) {
      paintFilled(surface, flights.kind(dot), x, y, Math.min(1, FOLLOWER_RADIUS / radius), color);
      return;
    }
    if (hasTails && !isCrowded && flights.hasNewState(dot)) {
      tail(surface, flights, dot, fraction, x, y);
    }
    if (color != palette.ink()) {
      // Coloured messages are too few to need stamps.
      paintFilled(surface, flights.kind(dot), x, y, 1, color);
    } else if (isCrowded) {
      surface.stamp(stamp(flights.kind(dot), style(flights, dot)), x, y);
    } else {
      stamp(flights.kind(dot), style(flights, dot)).draw(surface, x, y);
    }
  }

  /// Draws the equals sign that a redundant message leaves at its receiver.
  public void paintUnchanged(Surface surface, Point at, double opacity) {
    surface.faded(Math.min(1, opacity), () -> surface.stamp(equalsSign, at.x(), at.y()));
  }

  private void paintEqualsSign(Surface surface, double x, double y) {
    surface.disc(x, y, radius, palette.surface());
    surface.ring(x, y, radius, 1.2, palette.muted());
    for (var side = -1; side <= 1; side += 2) {
      var bar = y + 0.22 * side * radius;
      surface.line(x - radius / 2, bar, x + radius / 2, bar, 0.18 * radius, palette.muted());
    }
  }

  /// Draws the pause sign of a buffered operation.
  public void paintBuffered(Surface surface, Point at, double opacity) {
    surface.disc(at.x(), at.y(), radius, Argb.faded(palette.ink(), opacity));
    var color = Argb.faded(palette.surface(), opacity);
    for (var side = -1; side <= 1; side += 2) {
      var x = at.x() + 0.25 * side * radius;
      surface.line(x, at.y() - 0.4 * radius, x, at.y() + 0.4 * radius, 0.25 * radius, color);
    }
  }

  /// A dot that carries one new entry has the colour of that entry's origin.
  private int color(FlightTable flights, int dot) {
    if (flights.kind(dot) == MessageShape.REPLY) {
      return palette.good();
    }
    var cells = flights.content(dot).cells();
    return flights.hasNewState(dot) && cells.size() == 1
        ? BadgePainter.argb(cells.getFirst(), palette)
        : palette.ink();
  }

  private static Style style(FlightTable flights, int dot) {
    if (flights.hasNewState(dot)) {
      return flights.count(dot) > 1 ? Style.FILLED_LARGE : Style.FILLED;
    }
    return flights.isBeforeFirstUpdate() ? Style.HOLLOW_PALE : Style.HOLLOW;
  }

  private Stamp stamp(MessageShape kind, Style style) {
    var styles = stamps.computeIfAbsent(kind, any -> new EnumMap<>(Style.class));
    var stamp = styles.get(style);
    if (stamp == null) {
      stamp = newStamp(kind, style);
      styles.put(style, stamp);
    }
    return stamp;
  }

  private Stamp newStamp(MessageShape kind, Style style) {
    var hasNewState = style == Style.FILLED || style == Style.FILLED_LARGE;
    return new Stamp(
        1.2 * (hasNewState ? 1.25 * radius(kind) + outlineWidth() : hollowRadius(kind)),
        switch (style) {
          case FILLED -> (surface, x, y) -> paintFilled(surface, kind, x, y, 1, palette.ink());
          case FILLED_LARGE ->
              (surface, x, y) -> paintFilled(surface, kind, x, y, 1.25, palette.ink());
          case HOLLOW -> (surface, x, y) -> paintHollow(surface, kind, x, y, palette.muted());
          case HOLLOW_PALE -> (surface, x, y) -> paintHollow(surface, kind, x, y, palette.link());
        });
  }

  private double outlineWidth() {
    return Math.max(1, radius * 0.22);
  }

  /// Emphasises the links that carry new state, for graphs whose links are otherwise faint.
  void paintActiveLinks(Surface surface, FlightTable flights) {
    for (var dot = 0; dot < flights.size(); dot++) {
      if (flights.hasNewState(dot)) {
        flights.route(dot).draw(surface, 1.2, palette.link());
      }
    }
  }

  private void tail(
      Surface surface, FlightTable flights, int dot, double fraction, double x, double y) {
    var route = flights.route(dot);
    if (route.length() < 1) {
      return;
    }
    var size = radius(flights.kind(dot));
    var tip = route.at(Math.max(0, fraction - size * 4.5 / route.length()));
    tail(surface, x, y, tip.x() - x, tip.y() - y, size * 0.8, color(flights, dot));
  }

  private static void tail(
      Surface surface, double x, double y, double dx, double dy, double radius, int color) {
    var steps = (int) Math.ceil(Math.sqrt(dx * dx + dy * dy) / 2);
    for (var i = steps - 1; i >= 1; i--) {
      var t = (double) i / steps;
      surface.disc(
          x + dx * t, y + dy * t, radius * (1 - 0.65 * t), Argb.faded(color, 0.16 * (1 - t)));
    }
  }

  private void paintFilled(
      Surface surface, MessageShape kind, double x, double y, double factor, int color) {
    var r = radius(kind) * factor;
    fill(surface, kind, x, y, r + outlineWidth(), palette.background());
    fill(surface, kind, x, y, r, color);
  }

  private void paintHollow(Surface surface, MessageShape kind, double x, double y, int color) {
    var r = hollowRadius(kind);
    fill(surface, kind, x, y, r, color);
    fill(surface, kind, x, y, r - Math.max(1.2, radius * 0.13), palette.background());
  }

  private static void fill(
      Surface surface, MessageShape kind, double x, double y, double radius, int color) {
    switch (kind) {
      case DELTA, CONTROL, REQUEST, REPLY -> surface.disc(x, y, radius, color);
      case STATE -> surface.square(x, y, radius, color);
      case DIGEST -> surface.diamond(x, y, radius * 1.2, color);
    }
  }

  double radius(MessageShape kind) {
    return switch (kind) {
      case DELTA -> radius;
      case STATE, DIGEST, REQUEST, REPLY -> radius * 0.86;
      case CONTROL -> hollowRadius(kind);
    };
  }

  double hollowRadius(MessageShape kind) {
    return switch (kind) {
      case DELTA, STATE, DIGEST, REQUEST, REPLY -> Math.max(2.4, radius * 0.5);
      case CONTROL -> Math.max(1.6, radius * 0.25);
    };
  }
}
