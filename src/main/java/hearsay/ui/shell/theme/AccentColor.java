package hearsay.ui.shell.theme;

import javafx.scene.paint.Color;

/// The system accent colour, adjusted for contrast. Only controls use it. The graph keeps its own
/// colours, which carry meaning and are chosen for colour-blind users.
final class AccentColor {
  /// The minimum contrast ratio for text (WCAG 2.2, criterion 1.4.3).
  static final double MIN_CONTRAST = 4.5;

  /// The background colour of a hovered button. Of all backgrounds in the light theme, this one
  /// gives the lowest contrast.
  private static final Color LIGHT_BACKGROUND = Color.web("#E2E7EC");

  private static final Color DARK_BACKGROUND = Color.web("#36404D");

  /// The lowest hue, in degrees, at which an accent colour clashes with the blue in the graph.
  private static final double BLUE_FROM = 190;

  private static final double BLUE_TO = 225;

  private AccentColor() {}

  /// Returns inline CSS that sets the accent to the colour `web`, or an empty string if `web` is
  /// empty or blue.
  static String style(String web, boolean isDark) {
    if (web.isEmpty() || isBlue(Color.web(web))) {
      return "";
    }
    var away = isDark ? Color.WHITE : Color.BLACK;
    var color = Color.web(web);
    while (contrast(color, isDark ? DARK_BACKGROUND : LIGHT_BACKGROUND) < MIN_CONTRAST) {
      color = color.interpolate(away, 0.05);
    }
    return "-lab-accent: %s; -lab-accent-hover: %s;"
        .formatted(toHex(color), toHex(color.interpolate(away, 0.2)));
  }

  static String toHex(Color color) {
    return "#%02x%02x%02x"
        .formatted(
            Math.round(255 * color.getRed()),
            Math.round(255 * color.getGreen()),
            Math.round(255 * color.getBlue()));
  }

  private static boolean isBlue(Color color) {
    return color.getHue() >= BLUE_FROM && color.getHue() <= BLUE_TO;
  }

  /// Returns the WCAG contrast ratio, from 1 to 21.
  static double contrast(Color one, Color other) {
    var ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);
    return Math.max(ratio, 1 / ratio);
  }

  private static double luminance(Color color) {
    return 0.2126 * linear(color.getRed())
        + 0.7152 * linear(color.getGreen())
        + 0.0722 * linear(color.getBlue());
  }

  private static double linear(double part) {
    return part <= 0.04045 ? part / 12.92 : Math.pow((part + 0.055) / 1.055, 2.4);
  }
}
