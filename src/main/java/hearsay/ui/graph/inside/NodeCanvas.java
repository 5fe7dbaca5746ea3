package hearsay.ui.graph.inside;

import hearsay.ui.draw.FittedLine;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.Surface.Anchor;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;

/// Draws the boxes and texts of an opened card. Lengths are in em from a corner at (`left`, `top`)
/// pixels, and a text's y is that of its middle.
///
/// @param smallest the least font size, in pixels
record NodeCanvas(Surface surface, double left, double top, double em, double smallest) {
  static final double FONT = 0.82;

  /// The share of its size to which a text shrinks before it should be shortened.
  private static final double LEAST_SHARE = 0.85;

  /// Returns a canvas whose corner is at a point of this one, and whose em is `scale` times larger.
  NodeCanvas at(double x, double y, double scale) {
    return new NodeCanvas(surface, left + x * em, top + y * em, scale * em, smallest);
  }

  /// Returns the width that a text would like to have.
  double width(String text, double font) {
    return TextWidth.of(text, Math.max(font, smallest / Math.max(1, em)));
  }

  /// Whether [#text] would draw all of a text in a place of this width, and hardly shrink it.
  boolean fitsWell(String text, double width) {
    return smallest > 0
        ? fits(text, width)
        : text.isEmpty() || LEAST_SHARE * width(text, FONT) <= width;
  }

  /// Whether [#text] would draw all of a text in a place of this width.
  boolean fits(String text, double width) {
    return smallest == 0 || text.isEmpty() || TextWidth.of(text, smallest) <= width * em;
  }

  void fill(Box shape, double radius, int colour) {
    rectangle(shape, radius, 0, colour);
  }

  void outline(Box shape, double radius, double thickness, int colour) {
    rectangle(shape, radius, Math.max(1, thickness * em), colour);
  }

  private void rectangle(Box shape, double radius, double stroke, int colour) {
    new Box(left + shape.x() * em, top + shape.y() * em, shape.width() * em, shape.height() * em)
        .snapped()
        .grown(-stroke / 2)
        .draw(surface, radius * em, stroke, colour);
  }

  /// Fills the last `part` of a disc, clockwise.
  void sector(double x, double y, double radius, double part, int colour) {
    if (part == 1) {
      surface.disc(left + x * em, top + y * em, radius * em, colour);
    } else if (part > 0) {
      surface.wedge(left + x * em, top + y * em, radius * em, 1 - part, 1, colour);
    }
  }

  /// Draws a text that shrinks to end before `end`, and returns where it ends.
  double text(String text, double x, double y, double end, boolean isBold, int colour) {
    var line = FittedLine.of(text, FONT * em, (end - x) * em, smallest);
    draw(line, x, y, Anchor.START, isBold, colour);
    return x + line.width() / em;
  }

  void centred(String text, Box in, double y, double font, boolean isBold, int colour) {
    var line = FittedLine.of(text, font * em, in.width() * em, smallest);
    draw(line, in.center().x(), y, Anchor.MIDDLE, isBold, colour);
  }

  private void draw(
      FittedLine line, double x, double y, Anchor anchor, boolean isBold, int colour) {
    double baseline = Math.rint(top + y * em + 0.36 * line.size());
    line.draw(surface, left + x * em, baseline, anchor, isBold, colour);
  }
}
