package hearsay.ui.draw;

import hearsay.base.text.ShortNames;

/// A line of text, and the font size at which it fits its place, in pixels.
public record FittedLine(String text, double size) {
  private static final double MIN_SCALE = 0.6;

  /// Shrinks a text from `size` until it fits into `width`. If it is still too wide at the
  /// `smallest` size, it ends in an ellipsis, or is empty.
  public static FittedLine of(String text, double size, double width, double smallest) {
    double fitting = TextWidth.fittingSize(text, size, width);
    if (fitting >= smallest) {
      return new FittedLine(text, fitting);
    }
    var shown = TextWidth.shortened(text, smallest, width);
    return new FittedLine(shown.equals("…") ? "" : shown, smallest);
  }

  /// Like the other overload, but has short names in a text that would shrink much.
  public static FittedLine of(
      String text, ShortNames names, double size, double width, double smallest) {
    boolean fits = TextWidth.fittingSize(text, size, width) >= Math.max(smallest, MIN_SCALE * size);
    return of(fits ? text : names.in(text), size, width, smallest);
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
