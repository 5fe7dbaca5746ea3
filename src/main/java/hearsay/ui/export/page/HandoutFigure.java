package hearsay.ui.export.page;

import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.geometry.Box;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A picture of a [PageHandout], whose size on paper follows from its smallest text.
///
/// @param drawings what stands side by side, or one below the other if there is no room
/// @param remarks the HTML of what the drawings have no room for
/// @param signs the HTML of the key's entries
record HandoutFigure(List<Drawing> drawings, List<String> remarks, List<String> signs) {
  /// The width of one of two columns on A4, in CSS pixels. Letter is wider.
  static final int COLUMN_WIDTH = 338;

  /// Just over 7 points, in CSS pixels.
  private static final double SMALLEST_TEXT = 9.4;

  private static final Pattern FONT_SIZE = Pattern.compile("font-size=[\"']([\\d.]+)");
  private static final Pattern TEXT = Pattern.compile(">([^<]+)<");

  /// One `svg` element.
  ///
  /// @param style the class on which the styles of its cards depend
  /// @param font the size of its smallest text, in the units of `view`
  /// @param label describes it to screen readers
  /// @param parts its SVG, in pieces that other drawings may have too
  /// @param legend the HTML that stands below it
  record Drawing(
      String style, Box view, double font, String label, List<String> parts, String legend) {
    /// @param em the font size that decides on the drawing's size if it has no smaller text
    static Drawing of(String style, Box view, double em, String label, List<String> parts) {
      double font =
          parts.stream()
              .flatMap(it -> FONT_SIZE.matcher(it).results())
              .mapToDouble(it -> Double.parseDouble(it.group(1)))
              .reduce(em, Math::min);
      return new Drawing(style, view, font, label, parts, "");
    }

    Drawing withLegend(String html) {
      return new Drawing(style, view, font, label, parts, html);
    }

    int paperWidth() {
      return (int) Math.ceil(view.width() * SMALLEST_TEXT / font);
    }

    double paperHeight() {
      return view.height() * SMALLEST_TEXT / font;
    }

    /// Measures the detail that it shows.
    long characters() {
      return parts.stream()
          .flatMap(it -> TEXT.matcher(it).results())
          .mapToLong(it -> it.group(1).length())
          .sum();
    }

    private String html(Shared shared) {
      return ("<div style=\"--width:%spx\"><svg class=\"%s\" viewBox=\"%s %s %s %s\" role=\"img\""
              + " aria-label=\"%s\">%s</svg>%s</div>")
          .formatted(
              paperWidth(),
              style,
              Math.round(view.x()),
              Math.round(view.y()),
              Math.round(view.width()),
              Math.round(view.height()),
              SvgSurface.escaped(label),
              parts.stream().map(it -> shared.svg(style, it)).collect(Collectors.joining()),
              legend);
    }
  }

  /// The parts that a handout has drawn so far. Most recur, and are written only once.
  static final class Shared {
    private final Map<String, Integer> ids = new HashMap<>();

    /// A part has the class itself, because a selector does not reach into a `use` element.
    private String svg(String style, String part) {
      if (part.isEmpty()) {
        return "";
      }
      var known = ids.putIfAbsent(style + part, ids.size());
      return known == null
          ? "<g id=\"part-%s\" class=\"%s\">%s</g>".formatted(ids.size() - 1, style, part)
          : "<use href=\"#part-%s\"/>".formatted(known);
    }
  }

  /// Returns the smallest font size of a drawing that is just as wide as a column.
  static double fontToFillColumn(Box view) {
    return view.width() * SMALLEST_TEXT / (COLUMN_WIDTH - 1);
  }

  /// Whether words or another figure can stand beside it.
  boolean fitsColumn() {
    return drawings.stream().mapToInt(Drawing::paperWidth).sum() <= COLUMN_WIDTH;
  }

  /// @param explained the signs that need no key any more, to which this figure's are added
  String html(Shared shared, Set<String> explained) {
    var key = new StringBuilder(String.join("", remarks));
    signs.stream().filter(explained::add).forEach(key::append);
    return "<figure>%s%s</figure>"
        .formatted(
            drawings.stream().map(it -> it.html(shared)).collect(Collectors.joining()),
            key.isEmpty() ? "" : "<figcaption>" + key + "</figcaption>");
  }
}
