package hearsay.ui.shell.status;

import java.util.Locale;

/// The outline of the bar's pie: a ring around a sector that grows clockwise from the top.
final class Pie {
  private static final String RING =
      "M10 0A10 10 0 1 0 10 20A10 10 0 1 0 10 0z M10 2A8 8 0 1 1 10 18A8 8 0 1 1 10 2z";
  private static final double RADIUS = 6.8;

  /// The least sector, and the least gap, that can be seen. In degrees.
  private static final int LEAST = 20;

  private Pie() {}

  /// Returns the style of a region that shows a share from 0 to 1. Only 0 looks empty, and only 1
  /// looks full.
  static String style(double share) {
    int degrees =
        share <= 0 ? 0 : share >= 1 ? 360 : Math.clamp(Math.round(360 * share), LEAST, 360 - LEAST);
    // One arc cannot end where it begins.
    var sector = degrees == 0 ? "" : " M10 10V3.2" + arcTo(degrees / 2.0) + arcTo(degrees) + "z";
    return "-fx-shape: \"" + RING + sector + "\";";
  }

  private static String arcTo(double degrees) {
    double angle = Math.toRadians(degrees);
    double x = 10 + RADIUS * Math.sin(angle);
    double y = 10 - RADIUS * Math.cos(angle);
    return String.format(Locale.ROOT, "A%s %s 0 0 1 %.2f %.2f", RADIUS, RADIUS, x, y);
  }
}
