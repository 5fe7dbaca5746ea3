package hearsay.ui.export.page;

import hearsay.base.text.ShortNames;
import hearsay.journal.description.Description.Cell;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The SVG of a card or a message, which `graph.css` colours by class. It writes no text below a
/// smallest font size, but shortens it.
final class Markup {
  /// The page has no font of its own, and the reader's may be wider than the window's.
  private static final double WIDER = 1.08;

  /// The share of its estimated width to which a name may be squeezed.
  private static final double MIN_WIDTH = 0.55;

  private final double smallest;
  private final ShortNames names;
  private final List<String> elements = new ArrayList<>();

  Markup(double smallest, ShortNames names) {
    this.names = names;
    this.smallest = smallest;
  }

  /// Returns the parts of the SVG, which pictures can share.
  List<String> elements() {
    return elements;
  }

  double smallest() {
    return smallest;
  }

  /// Returns the width of a text, in font sizes.
  static double ems(String text) {
    return WIDER * TextWidth.of(text, 1);
  }

  boolean fits(String text, double room) {
    return smallest * ems(text) <= room + 0.01;
  }

  /// Returns the font size up to `largest` at which a text fits, but at least the smallest.
  double size(String text, double largest, double room) {
    return Math.max(smallest, Math.min(largest, room / Math.max(0.01, ems(text))));
  }

  /// Returns a text that fits as it is, and any other with short names.
  String fitting(String text, double room) {
    return fits(text, room) ? text : names.in(text);
  }

  /// Leaves out as much of a [#fitting] sentence's middle as it takes to fit.
  String shortened(String text, double room) {
    var shown = fitting(text, room);
    var points = shown.codePoints().toArray();
    int most = (int) (room / smallest / ems("."));
    for (int kept = Math.min(most, points.length - 1); kept > 0 && !fits(shown, room); kept--) {
      int tail = kept / 2;
      shown =
          new String(points, 0, kept - tail) + "…" + new String(points, points.length - tail, tail);
    }
    return fits(shown, room) ? shown : "";
  }

  ShortNames names() {
    return names;
  }

  /// Writes a text whose middle is at the height `y`. Its class says how it is aligned with `x`.
  void write(String text, String style, double x, double y, double largest, double room) {
    var shown = shortened(text, room);
    writeMarkup(SvgSurface.escaped(shown), style, x, y, size(shown, largest, room));
  }

  /// Writes a label that must not be shortened. It gets narrower letters, or else is left out.
  void writeWhole(String name, String style, double x, double y, double largest, double room) {
    if (fits(name, room / MIN_WIDTH)) {
      var narrow = " textLength=\"" + number(room - 2) + "\" lengthAdjust=\"spacingAndGlyphs\"";
      var attributes = classes(style) + (fits(name, room) ? "" : narrow);
      text(SvgSurface.escaped(name), attributes, x, y, size(name, largest, room));
    }
  }

  void writeMarkup(String content, String style, double x, double y, double size) {
    text(content, classes(style), x, y, size);
  }

  private void text(String content, String attributes, double x, double y, double size) {
    add(
        "<text%s x=\"%s\" y=\"%s\" font-size=\"%s\">%s</text>"
            .formatted(attributes, number(x), number(y + 0.35 * size), number(size), content));
  }

  void rectangle(String style, Box box, double radius) {
    add(
        "<rect%s x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\" rx=\"%s\"/>"
            .formatted(
                classes(style),
                number(box.x()),
                number(box.y()),
                number(box.width()),
                number(box.height()),
                number(radius)));
  }

  /// Adds a group as a single element, in which `--origin` is the colour of a [Cell].
  void group(String style, int colour, Consumer<Markup> drawing) {
    var parts = new Markup(smallest, names);
    drawing.accept(parts);
    add(
        "<g%s style=\"--origin:%s\">%s</g>"
            .formatted(classes(style), colour(colour), String.join("", parts.elements)));
  }

  /// Adds a group whose elements are shared one by one.
  void section(String style, Runnable drawing) {
    add("<g%s>".formatted(classes(style)));
    drawing.run();
    add("</g>");
  }

  void add(String element) {
    elements.add(element);
  }

  /// Returns the CSS value of a [Cell]'s colour.
  static String colour(int colour) {
    return switch (colour) {
      case Cell.EMPTY, Cell.NEUTRAL -> "var(--ink)";
      case Cell.REPLY -> "var(--good)";
      default -> "var(--node-" + colour + ")";
    };
  }

  static String number(double value) {
    long tenths = Math.round(10 * value);
    return tenths % 10 == 0 ? String.valueOf(tenths / 10) : String.valueOf(tenths / 10.0);
  }

  private static String classes(String style) {
    return style.isBlank() ? "" : " class=\"" + style.strip() + '"';
  }
}
