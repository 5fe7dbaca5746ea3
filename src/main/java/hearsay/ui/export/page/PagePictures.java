package hearsay.ui.export.page;

import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.description.Description.Cell;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.flight.Motion;
import hearsay.ui.graph.flight.Sprite;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.model.gossip.ShownCurve;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// The pictures of a page's stage. Pictures share their equal SVG elements.
final class PagePictures {
  /// Pictures have the light colours, which the [#styles] replace in dark mode.
  static final Palette PALETTE = Palette.of(false);

  /// The value of an attribute that places or sizes a shape. `data.js` has the names too.
  private static final Pattern PLACE =
      Pattern.compile("(?<= (?:c?[xy][12]?|width|height|d|rx|font-size)=')[^']*(?=')");

  private final Pool<String> elements = new Pool<>();
  private final Pool<List<Integer>> pictures = new Pool<>();
  private final Pool<String> descriptions = new Pool<>();
  private final Pool<List<Long>> paths = new Pool<>();
  private final Pool<List<Integer>> motions = new Pool<>();

  /// Returns the index of a drawing's picture.
  int add(Consumer<Surface> drawing) {
    return add(SvgSurface.elements(drawing));
  }

  /// Attributes get single quotes, which JSON need not escape. Texts hold neither kind.
  int add(List<String> svg) {
    return pictures.indexOf(
        svg.stream().map(it -> elements.indexOf(it.replace('"', '\''))).toList());
  }

  /// Returns a drawing's picture with its size, for an `svg` element of its own.
  ObjectNode add(double width, double height, Consumer<Surface> drawing) {
    return PageJson.object().put("index", add(drawing)).put("width", width).put("height", height);
  }

  /// Returns the index of what a motion shows between two of its times. A motion is a list of
  /// sprites, each of which is the index of a picture and of a path.
  int add(Motion motion, double from, double until) {
    return motions.indexOf(
        motion.sprites().stream()
            .filter(it -> it.keys().getLast().time() > from && it.keys().getFirst().time() < until)
            .flatMap(it ->
                Stream.of(
                    add(surface -> it.figure().accept(surface, new Point(0, 0))),
                    paths.indexOf(path(it.keys(), from, until))))
            .toList());
  }

  /// Returns four numbers for each key that has an effect between two times: the time in
  /// thousandths, x, y, and the opacity in percent.
  private static List<Long> path(List<Sprite.Keyframe> keys, double from, double until) {
    int first = (int) keys.stream().skip(1).filter(it -> it.time() <= from).count();
    int last = (int) keys.stream().filter(it -> it.time() < until).count();
    return keys.subList(first, Math.min(keys.size(), last + 1)).stream()
        .flatMap(it -> Stream.of(1000 * it.time(), it.at().x(), it.at().y(), 100 * it.opacity()))
        .map(Math::round)
        .toList();
  }

  /// Returns the index of a description, which the pictures of all layouts share.
  int addText(String description) {
    return descriptions.indexOf(description);
  }

  void writeTo(ObjectNode page) {
    page.putPOJO("paths", paths.values()).putPOJO("motions", motions.values());
    page.putPOJO("descriptions", descriptions.values());
    page.putPOJO("elements", elements.values()).putPOJO("pictures", pictures.values());
  }

  /// Replaces the written elements with a shorter form, which `data.js` expands. Most differ only
  /// in their places, so each becomes the index of a template and the values that this leaves out.
  void pack(ObjectNode page) {
    var templates = new Pool<String>();
    var packed = page.putArray("elements");
    for (var element : elements.values()) {
      var values = PLACE.matcher(element).results().map(it -> "|" + it.group());
      packed.add(
          templates.indexOf(PLACE.matcher(element).replaceAll(""))
              + values.collect(Collectors.joining()));
    }
    page.putPOJO("templates", templates.values());
  }

  /// Returns CSS that defines the window's colours as variables, and applies them to pictures.
  /// Paper is always light.
  static String styles() {
    return ":root {"
        + forColours(PALETTE, " --%s: #%06X;")
        + " }\n"
        + "@media screen { :root.dark {"
        + forColours(Palette.of(true), " --%s: #%06X;")
        + " } }\n"
        + forColours(PALETTE, "[fill='#%2$06X'] { fill: var(--%1$s); }\n")
        + forColours(PALETTE, "[stroke='#%2$06X'] { stroke: var(--%1$s); }\n");
  }

  private static String forColours(Palette palette, String format) {
    var colours = new TreeMap<String, Integer>();
    colours.put("back", palette.background());
    colours.put("card", palette.surface());
    colours.put("line", palette.line());
    colours.put("ink", palette.ink());
    colours.put("muted", palette.muted());
    colours.put("cut", palette.cut());
    colours.put("warning", palette.cutText());
    colours.put("neutral", palette.accent());
    colours.put("good", palette.good());
    colours.put("link", palette.link());
    colours.put("spreading", palette.spreading());
    GossipStyle.IN_ROUNDS.forEach(
        it -> colours.put("by-" + it.keyword(), palette.gossip(ShownCurve.colour(it))));
    colours.put("partition", palette.diagramPartition());
    colours.put("grid", palette.chartGrid());
    for (var i = 0; i < Palette.NODE_COLORS; i++) {
      colours.put("node-" + i, palette.node(i));
      colours.put("band-" + i, palette.band(i));
    }
    colours.put("band", palette.band(Cell.NEUTRAL));
    return colours.entrySet().stream()
        .map(it -> format.formatted(it.getKey(), it.getValue() & 0xFFFFFF))
        .collect(Collectors.joining());
  }
}
