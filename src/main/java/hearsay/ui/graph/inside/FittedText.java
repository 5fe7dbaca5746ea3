package hearsay.ui.graph.inside;

import hearsay.ui.draw.Surface;
import hearsay.ui.draw.TextWidth;

/// A line of a [Panel], and the font size at which it fits its place, in pixels.
public record FittedText(String text, double size) {
  /// Shrinks a text from `size` until it fits into `width`. If it is still too wide at the
  /// `smallest` size, it ends in an ellipsis, or is empty.
  public static FittedText of(String text, double size, double width, double smallest) {
    double fitting = TextWidth.fittingSize(text, size, width);
    if (fitting >= smallest) {
      return new FittedText(text, fitting);
    }
    var shown = text;
    for (int end = text.length(); end > 0 && TextWidth.of(shown, smallest) > width; ) {
      end = text.offsetByCodePoints(end, -1);
      shown = end == 0 ? "" : text.substring(0, end).stripTrailing() + "…";
    }
    return new FittedText(shown, smallest);
  }

  public double width() {
    return TextWidth.of(text, size);
  }

  public void draw(
      Surface surface, double x, double baseline, Surface.Anchor anchor, boolean isBold, int argb) {
    if (!text.isEmpty()) {
      surface.text(text, x, baseline, anchor, size, isBold, argb);
    }
  }
}
