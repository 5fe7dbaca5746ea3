package hearsay.cli.window;

import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;

/// Reads one problem of a sheet as a person would: by what is printed where.
record PrintedFigure(String html) {
  private static final String TEXT = "<text [^>]*>([^<]*)</text>";

  static List<PrintedFigure> of(String sheet) {
    return Stream.of(sheet.split("<section", -1)).skip(1).map(PrintedFigure::new).toList();
  }

  Stream<MatchResult> find(String regex) {
    return Pattern.compile(regex).matcher(html).results();
  }

  private static double number(MatchResult element, String attribute) {
    return Double.parseDouble(
        element.group().split(" " + attribute + "=\"", -1)[1].split("\"", -1)[0]);
  }

  private static Point2D point(MatchResult element, String x, String y) {
    return new Point2D(number(element, x), number(element, y));
  }

  List<Rectangle2D> boxes() {
    return find("<rect [^>]*stroke=[^>]*>")
        .map(it ->
            new Rectangle2D(
                number(it, "x"), number(it, "y"), number(it, "width"), number(it, "height")))
        .toList();
  }

  String textIn(Rectangle2D box) {
    return find(TEXT)
        .filter(it -> box.contains(point(it, "x", "y")))
        .map(it -> it.group(1))
        .collect(Collectors.joining(" "));
  }

  /// Returns the text in the box at the dot that is nearest to an event's letter.
  String answerAt(char letter) {
    var caption = point(find("<text [^>]*>" + letter + "[:<]").findFirst().orElseThrow(), "x", "y");
    var dot =
        find("<circle [^>]*>")
            .map(it -> point(it, "cx", "cy"))
            .min(Comparator.comparingDouble(caption::distance))
            .orElseThrow();
    Comparator<Rectangle2D> nearness =
        Comparator.comparingDouble(it ->
            dot.distance(
                Math.clamp(dot.getX(), it.getMinX(), it.getMaxX()),
                Math.clamp(dot.getY(), it.getMinY(), it.getMaxY())));
    return textIn(boxes().stream().min(nearness).orElseThrow());
  }

  List<String> shapes() {
    return find("<(line|circle|rect|figure|svg) [^>]*>").map(MatchResult::group).toList();
  }

  /// Returns a point for each pixel of every arrow.
  Stream<Point2D> arrowPoints() {
    return find("<line [^>]*>")
        .flatMap(line -> {
          var from = point(line, "x1", "y1");
          var to = point(line, "x2", "y2");
          var length = from.distance(to);
          return IntStream.range(0, (int) length).mapToObj(at -> from.interpolate(to, at / length));
        });
  }

  double millimetres(double pixels) {
    var figure = find("width: ([\\d.]+)mm\"><svg [^>]*>").findFirst().orElseThrow();
    return pixels * Double.parseDouble(figure.group(1)) / number(figure, "width");
  }

  double smallestFontPoints() {
    return millimetres(find(TEXT).mapToDouble(it -> number(it, "font-size")).min().orElseThrow())
        * 72
        / 25.4;
  }
}
