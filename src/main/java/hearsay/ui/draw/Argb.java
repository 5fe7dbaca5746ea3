package hearsay.ui.draw;

import javafx.scene.paint.Color;
import javafx.scene.paint.Paint;

/// Helpers for colours in the format that [Surface] uses: non-premultiplied ARGB integers.
public final class Argb {
  private Argb() {}

  /// Multiplies a colour's alpha by a factor, which is clamped to the range 0 to 1.
  public static int faded(int argb, double opacity) {
    var alpha = (int) Math.round((argb >>> 24) * Math.clamp(opacity, 0, 1));
    return alpha << 24 | (argb & 0xFFFFFF);
  }

  /// Returns a colour as `#rrggbb`, without its alpha.
  public static String css(int argb) {
    return "#%06x".formatted(argb & 0xFFFFFF);
  }

  public static Color color(int argb) {
    return Color.rgb(argb >> 16 & 0xFF, argb >> 8 & 0xFF, argb & 0xFF, (argb >>> 24) / 255.0);
  }

  /// Converts a JavaFX paint to ARGB. A paint that is not a plain colour becomes transparent.
  static int of(Paint paint) {
    return paint instanceof Color color
        ? (int) Math.round(255 * color.getOpacity()) << 24
            | (int) Math.round(255 * color.getRed()) << 16
            | (int) Math.round(255 * color.getGreen()) << 8
            | (int) Math.round(255 * color.getBlue())
        : 0;
  }
}
