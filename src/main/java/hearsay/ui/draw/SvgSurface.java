package hearsay.ui.draw;

import hearsay.base.text.Direction;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// A [Surface] that writes SVG 1.1 without scripts or style sheets. Text is escaped, and numbers
/// are independent of the locale. Not thread-safe.
public final class SvgSurface implements Surface {
  private static final int REGULAR = 400;
  private static final int BOLD = 700;

  /// The text that pdfLaTeX prints as it is, without any package.
  private static final Pattern SAFE_IN_LATEX =
      Pattern.compile("(?!.*(--|''|,,))[A-Za-z0-9äöüÄÖÜßçÇğĞıİşŞ ()\\[\\]+=/*@.,:;!?'’…–-]*");

  private final StringBuilder out = new StringBuilder();

  /// Whether the shapes are for a web page, which needs neither titles nor outlines of its text.
  private final boolean isInline;

  private SvgSurface() {
    isInline = true;
  }

  public SvgSurface(double width, double height, String title) {
    isInline = false;
    out.append("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    out.append("<svg xmlns=\"http://www.w3.org/2000/svg\" version=\"1.1\"");
    number("width", width).number("height", height);
    out.append(" viewBox=\"0 0 ").append(number(width)).append(' ').append(number(height));
    out.append("\" font-family=\"Inter, Helvetica, Arial, sans-serif\">\n");
    title(title);
  }

  /// Returns the elements of a drawing for a web page. It does not need JavaFX.
  public static List<String> elements(Consumer<Surface> drawing) {
    var surface = new SvgSurface();
    drawing.accept(surface);
    return surface.out.toString().lines().toList();
  }

  public String document() {
    return out + "</svg>\n";
  }

  @Override
  public void disc(double x, double y, double radius, int argb) {
    circle(x, y, radius).paint("fill", argb).end();
  }

  @Override
  public void ring(double x, double y, double radius, double thickness, int argb) {
    circle(x, y, radius).paint("fill", 0).stroke(thickness, argb, List.of()).end();
  }

  @Override
  public void wedge(double x, double y, double radius, double from, double to, int argb) {
    var path = new StringBuilder("M" + number(x) + " " + number(y));
    // One SVG arc cannot be a full circle, so the rim has two.
    var arc = format("A%s %s 0 0 1 ", radius, radius);
    for (var i = 0; i <= 2; i++) {
      var angle = 2 * Math.PI * (from + i * (to - from) / 2);
      path.append(i == 0 ? "L" : arc).append(number(x + radius * Math.sin(angle)));
      path.append(' ').append(number(y - radius * Math.cos(angle)));
    }
    path(path + "Z").paint("fill", argb).end();
  }

  private SvgSurface circle(double x, double y, double radius) {
    out.append("<circle");
    return number("cx", x).number("cy", y).number("r", radius);
  }

  @Override
  public void diamond(double x, double y, double radius, int argb) {
    var shape = "M%s %sl%s %sl%s %sl%s %sZ";
    path(format(shape, x - radius, y, radius, -radius, radius, radius, -radius, radius))
        .paint("fill", argb)
        .end();
  }

  @Override
  public void arrowhead(double x, double y, double dx, double dy, double halfWidth, int argb) {
    var ratio = halfWidth / Math.hypot(dx, dy);
    var base =
        format("L%s %sL%s %sZ", x - ratio * dy, y + ratio * dx, x + ratio * dy, y - ratio * dx);
    path(format("M%s %s", x + dx, y + dy) + base).paint("fill", argb).end();
  }

  @Override
  public void box(
      double x,
      double y,
      double halfWidth,
      double halfHeight,
      double radius,
      double thickness,
      int argb) {
    rectangle(x - halfWidth, y - halfHeight, 2 * halfWidth, 2 * halfHeight);
    number("rx", radius);
    if (thickness > 0) {
      paint("fill", 0).stroke(thickness, argb, List.of()).end();
    } else {
      paint("fill", argb).end();
    }
  }

  @Override
  public void rounded(double x, double y, double width, double height, Corners radii, int argb) {
    path(radii.path(x, y, width, height, 0)).paint("fill", argb).end();
  }

  private SvgSurface rectangle(double x, double y, double width, double height) {
    out.append("<rect");
    return number("x", x).number("y", y).number("width", width).number("height", height);
  }

  @Override
  public void line(double x1, double y1, double x2, double y2, double thickness, int argb) {
    line(x1, y1, x2, y2).stroke(thickness, argb, List.of()).end();
  }

  @Override
  public void dashes(
      double x1,
      double y1,
      double x2,
      double y2,
      double thickness,
      double dash,
      double gap,
      int argb) {
    line(x1, y1, x2, y2).stroke(thickness, argb, List.of(dash, gap)).end();
  }

  @Override
  public void polyline(double[] coordinates, double thickness, double dash, double gap, int argb) {
    out.append("<polyline");
    var points = Arrays.stream(coordinates).mapToObj(SvgSurface::number).toList();
    attribute("points", String.join(" ", points)).attribute("fill", "none");
    stroke(thickness, argb, gap == 0 ? List.of() : List.of(dash, gap)).end();
  }

  private SvgSurface line(double x1, double y1, double x2, double y2) {
    out.append("<line");
    return number("x1", x1).number("y1", y1).number("x2", x2).number("y2", y2);
  }

  @Override
  public void fill(double x, double y, double width, double height, int argb) {
    double left = (double) Math.round(x);
    double top = (double) Math.round(y);
    var right = Math.max(left + 1, (double) Math.round(x + width));
    var bottom = Math.max(top + 1, (double) Math.round(y + height));
    rectangle(left, top, right - left, bottom - top).paint("fill", argb).end();
  }

  @Override
  public void text(
      String text, double x, double y, Anchor anchor, double size, boolean isBold, int argb) {
    text(text, x, y, anchor, size, isBold ? BOLD : REGULAR, argb);
  }

  /// @param weight the font weight from 100 to 900, where 400 is regular
  void text(String text, double x, double y, Anchor anchor, double size, int weight, int argb) {
    var line = isInline ? text : text.replace('−', '-');
    // Inkscape hands text to LaTeX as source code. It also evaluates requiredFeatures, which
    // browsers ignore, so it takes the outline of a text that LaTeX would refuse or misprint.
    var isSafe = isInline || SAFE_IN_LATEX.matcher(line).matches();
    out.append(isSafe ? "<text" : "<switch><text requiredFeatures=\"urn:hearsay:literal-text\"");
    number("x", x).number("y", y).number("font-size", size);
    if (weight != REGULAR) {
      number("font-weight", weight);
    }
    if (anchor != Anchor.START) {
      attribute("text-anchor", anchor.name().toLowerCase(Locale.ROOT));
    }
    paint("fill", argb);
    // An SVG viewer reads every text from the left, unless it is isolated.
    var shown = Direction.isRightToLeft(line) ? Direction.isolated(line) : line;
    out.append('>').append(escaped(shown)).append("</text>\n");
    if (!isSafe) {
      path(TextOutline.path(line, x, y, anchor, size, weight > REGULAR)).paint("fill", argb).end();
      out.append("</switch>\n");
    }
  }

  @Override
  public void named(Supplier<String> name, Runnable shapes) {
    if (isInline) {
      shapes.run();
    } else {
      group(name.get(), 1, shapes);
    }
  }

  /// Wraps shapes in a group, which has a title unless `name` is empty.
  void group(String name, double opacity, Runnable shapes) {
    out.append("<g");
    if (opacity < 1) {
      number("opacity", opacity);
    }
    out.append(">\n");
    if (!name.isEmpty()) {
      title(name);
    }
    shapes.run();
    out.append("</g>\n");
  }

  public void translated(double x, double y, Runnable shapes) {
    out.append("<g");
    attribute("transform", format("translate(%s %s)", x, y));
    out.append(">\n");
    shapes.run();
    out.append("</g>\n");
  }

  private void title(String title) {
    out.append("<title>").append(escaped(title)).append("</title>\n");
  }

  /// Starts a path element, to which the caller adds a fill or stroke before calling [#end].
  SvgSurface path(String path) {
    out.append("<path");
    return attribute("d", path);
  }

  /// Translates and scales the current element, including its stroke.
  SvgSurface transform(double x, double y, double scaleX, double scaleY) {
    return attribute(
        "transform",
        "translate(%s %s) scale(%s %s)"
            .formatted(number(x), number(y), (float) scaleX, (float) scaleY));
  }

  /// @param dashes alternating dash and gap lengths; empty for a solid line
  SvgSurface stroke(double thickness, int argb, List<Double> dashes) {
    paint("stroke", argb).number("stroke-width", thickness);
    return dashes.isEmpty()
        ? this
        : attribute(
            "stroke-dasharray", String.join(" ", dashes.stream().map(SvgSurface::number).toList()));
  }

  /// Writes a fill or stroke colour, with the opacity in a separate attribute as SVG 1.1 requires.
  SvgSurface paint(String attribute, int argb) {
    var alpha = argb >>> 24;
    if (alpha == 0) {
      return attribute(attribute, "none");
    }
    attribute(attribute, "#%06X".formatted(argb & 0xFFFFFF));
    return alpha == 255 ? this : number(attribute + "-opacity", alpha / 255.0);
  }

  private SvgSurface number(String attribute, double value) {
    return attribute(attribute, number(value));
  }

  private SvgSurface attribute(String attribute, String value) {
    out.append(' ').append(attribute).append("=\"").append(value).append('"');
    return this;
  }

  void end() {
    out.append("/>\n");
  }

  /// Fills each `%s` of a template with a number.
  static String format(String template, double... values) {
    return template.formatted(Arrays.stream(values).mapToObj(SvgSurface::number).toArray());
  }

  static String number(double value) {
    var hundredths = Math.round(100 * value);
    return hundredths % 100 == 0
        ? String.valueOf(hundredths / 100)
        : String.valueOf(hundredths / 100.0);
  }

  /// Escapes text for XML and replaces illegal characters with U+FFFD.
  public static String escaped(String text) {
    var safe = new StringBuilder();
    text.codePoints()
        .forEach(codePoint -> {
          switch (codePoint) {
            case '<' -> safe.append("&lt;");
            case '>' -> safe.append("&gt;");
            case '&' -> safe.append("&amp;");
            case '"' -> safe.append("&quot;");
            case '\'' -> safe.append("&apos;");
            default -> safe.appendCodePoint(isAllowed(codePoint) ? codePoint : 0xFFFD);
          }
        });
    return safe.toString();
  }

  private static boolean isAllowed(int codePoint) {
    return codePoint == '\t'
        || codePoint == '\n'
        || (codePoint >= 0x20 && codePoint < 0xD800)
        || (codePoint >= 0xE000 && codePoint < 0xFFFE)
        || codePoint >= 0x10000;
  }
}
