package hearsay.ui.export.page;

import hearsay.ui.draw.SvgSurface;
import hearsay.ui.export.page.HandoutFigure.Drawing;
import hearsay.ui.graph.geometry.Box;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// The stage of a scene at rest, as [HandoutFigure]s. They consist of the [PagePictures] that the
/// page's scripts show.
final class HandoutPicture {
  /// The room above and below the graph for the remarks on its cards, in its own units.
  private static final int MARGIN = 10;

  /// The share of the best layout's text that a layout must show to be chosen for being lower.
  private static final double ENOUGH_DETAIL = 0.9;

  /// A chart's text would be legible in a smaller picture, but its curves would not.
  private static final double CHART_FONT = 13;

  /// The height of a chart with its key on paper, in CSS pixels.
  private static final double CHART_HEIGHT = 220;

  /// The same for a graph whose links have room for the messages that a pause holds.
  private static final double PAUSE_HEIGHT = 320;

  private final JsonNode page;
  private final JsonNode scene;
  private final StillCalls calls;
  private final List<JsonNode> presses;

  /// The index of the chosen layout, by the name of the scene's list that has it.
  private final Map<String, Integer> chosen = new HashMap<>();

  /// @param presses those whose pictures decide on the layout
  HandoutPicture(JsonNode page, JsonNode scene, StillCalls calls, List<JsonNode> presses) {
    this.page = page;
    this.scene = scene;
    this.calls = calls;
    this.presses = presses;
  }

  /// Returns the figure of what a press leads to.
  HandoutFigure at(JsonNode press) {
    long millis = press.path("time").asLong();
    var stage = press.path("stage").asString();
    var drawings = new ArrayList<Drawing>();
    var signs = new HashSet<String>();
    var remarks = new ArrayList<String>();
    if (isPaused(scene, millis)) {
      remarks.add("<b class=\"pause\">" + escaped(page.path("texts").path("paused")) + "</b>");
    }
    if (!stage.equals("diagram")) {
      var list = layouts(press);
      int index = chosen.computeIfAbsent(list, _ -> choose(press));
      var layout = scene.path(list).path(index);
      drawings.add(graph(list, index, millis));
      waits(layout, millis)
          .map(it -> it.path("omitted").asString(""))
          .filter(it -> !it.isEmpty())
          .distinct()
          .map(it -> "<b>" + SvgSurface.escaped(it) + "</b>")
          .forEach(remarks::add);
      addSigns(signs, layout, millis);
    }
    if (stage.equals("diagram") || stage.equals("both")) {
      var shown = Track.at(scene.path("diagram"), millis);
      var figure = scene.path("figures").path(shown.path("figure").asInt());
      drawings.add(diagram(figure));
      figure.path("signs").forEach(it -> signs.add(it.asString()));
    }
    var chart = Track.at(scene.path("charts"), millis);
    if (chart.has("picture") && !stage.equals("inside")) {
      drawings.add(chart(chart));
    }
    return new HandoutFigure(drawings, remarks, PageLegend.entries(signs, page.path("texts")));
  }

  private static String layouts(JsonNode press) {
    return press.path("stage").asString().equals("inside") ? "insides" : "layouts";
  }

  /// A scene keeps one layout, so that its pictures can be compared. Of those that leave room for
  /// words beside them, it is the lowest that shows nearly as much as any. Beside a chart, it may
  /// be as high as that.
  private int choose(JsonNode press) {
    record Candidate(int index, int width, double height, long detail) {}
    var list = layouts(press);
    var times =
        Stream.concat(Stream.of(press), presses.stream().filter(it -> layouts(it).equals(list)))
            .map(it -> it.path("time").asLong())
            .distinct()
            .toList();
    var candidates = new ArrayList<Candidate>();
    for (int index = 0; index < scene.path(list).size(); index++) {
      int layout = index;
      var drawings = times.stream().map(it -> graph(list, layout, it)).toList();
      candidates.add(
          new Candidate(
              index,
              drawings.stream().mapToInt(Drawing::paperWidth).max().orElseThrow(),
              drawings.stream().mapToDouble(Drawing::paperHeight).max().orElseThrow(),
              drawings.stream().mapToLong(Drawing::characters).sum()));
    }
    int narrowest = candidates.stream().mapToInt(Candidate::width).min().orElseThrow();
    candidates.removeIf(it -> it.width > Math.max(narrowest, HandoutFigure.COLUMN_WIDTH));
    long most = candidates.stream().mapToLong(Candidate::detail).max().orElseThrow();
    boolean hasChart = Track.at(scene.path("charts"), times.getFirst()).has("picture");
    boolean hasPause = times.stream().anyMatch(it -> isPaused(scene, it));
    double height = hasPause ? PAUSE_HEIGHT : hasChart ? CHART_HEIGHT : 0;
    return candidates.stream()
        .filter(it -> it.detail >= ENOUGH_DETAIL * most)
        .min(Comparator.comparingDouble(it -> Math.abs(it.height - height)))
        .orElseThrow()
        .index;
  }

  private Drawing graph(String list, int index, long millis) {
    var layout = scene.path(list).path(index);
    var plan = plan(layout, millis);
    var parts = new ArrayList<String>();
    layout.path("band").forEach(it -> parts.add(markup(Track.at(it, millis))));
    parts.add(markup(Track.at(layout.path("registrations"), millis)));
    parts.add(markup(Track.at(layout.path("links"), millis).path("picture")));
    if (!layout.has("band")) {
      parts.add(calls.at(index, millis));
    }
    for (int node = 0; node < scene.path("nodes").size(); node++) {
      parts.add(card(layout, node, millis));
    }
    waits(layout, millis)
        .forEach(it -> parts.add(markup(it.path("surroundings")) + markup(it.path("body"))));
    parts.add(markup(marks(layout, millis).path("picture")));
    parts.add(markup(marks(layout, millis).path("held")));
    double top = layout.path("top").asDouble(-MARGIN);
    double bottom = layout.path("height").asDouble() + (layout.has("top") ? 0 : MARGIN);
    bottom = Math.max(bottom, layout.path("bottom").asDouble());
    return Drawing.of(
        plan.path("card").asString(),
        new Box(0, top, layout.path("width").asDouble(), bottom - top),
        PageCards.SMALLEST_ON_PHONE,
        describe(layout, millis),
        parts);
  }

  /// Returns the page's picture of the node with an index, if it has a card at that time.
  private String card(JsonNode layout, int index, long millis) {
    var plan = plan(layout, millis);
    var node = scene.path("nodes").path(index);
    int state = Track.at(node.path("states"), millis).asInt(-1);
    var box = plan.path("boxes").path(index);
    if (state < 0 || !box.isObject()) {
      return "";
    }
    var card = scene.path("cards").path(state);
    var shape = scene.path("shapes").path(plan.path("shape").asInt());
    var part = markup(Track.at(layout.path("parts").path(index), millis));
    return "<g class=\"node %s\" transform=\"translate(%s %s)\">%s%s%s</g>"
        .formatted(
            card.path("style").asString(),
            Markup.number(box.path("x").asDouble()),
            Markup.number(box.path("y").asDouble()),
            markup(shape.path("faces").path(state)),
            markup(shape.path("names").path(Track.at(node.path("titles"), millis).asInt())),
            plan.has("faceHeight")
                ? "<g transform=\"translate(0 %s)\">%s</g>".formatted(plan.path("faceHeight"), part)
                : "");
  }

  private String describe(JsonNode layout, long millis) {
    var panels =
        Track.at(scene.path("panels"), millis)
            .valueStream()
            .filter(_ -> layout.has("band"))
            .map(it -> scene.path("panelTexts").path(it.asInt()));
    return sentences(
        Stream.of(
                Stream.of(page.path("texts").path("graph")),
                cards(millis).map(it -> it.path("spoken")),
                panels,
                Stream.of(
                    page.path("descriptions").path(marks(layout, millis).path("spoken").asInt(-1))),
                waits(layout, millis).map(it -> it.path("description")),
                Stream.of(Track.at(scene.path("links"), millis)))
            .flatMap(it -> it));
  }

  private void addSigns(Set<String> signs, JsonNode layout, long millis) {
    boolean areTiny = plan(layout, millis).path("card").asString().equals("tiny");
    cards(millis)
        .flatMap(it -> Stream.of(it.path("style").asString().split(" ")))
        .filter(it -> areTiny || !(it.equals("spreading") || it.equals("stopped")))
        .forEach(signs::add);
    Track.at(layout.path("links"), millis).path("faults").forEach(it -> signs.add(it.asString()));
    marks(layout, millis).path("signs").forEach(it -> signs.add(it.asString()));
    if (!layout.has("band")) {
      calls.kinds(millis).forEach(signs::add);
      waits(layout, millis).findAny().ifPresent(_ -> signs.add("waiting"));
    }
  }

  private Drawing diagram(JsonNode figure) {
    var events = figure.path("events").valueStream().map(it -> it.path("text"));
    var label = sentences(Stream.concat(Stream.of(page.path("texts").path("diagram")), events));
    var shown = figure.has("narrow") ? figure.path("narrow") : figure;
    var picture = shown.path("picture");
    double top = shown.path("top").asDouble(0);
    double bottom = shown.path("bottom").asDouble(picture.path("height").asDouble());
    var view = new Box(0, top, picture.path("width").asDouble(), bottom - top);
    // A short diagram fills its column.
    double font = Math.min(PageDiagram.EM, HandoutFigure.fontToFillColumn(view));
    return Drawing.of("diagram", view, font, label, List.of(markup(picture.path("index"))));
  }

  private Drawing chart(JsonNode chart) {
    var title = page.path("texts").path("curves");
    var legend = new StringBuilder("<p>" + escaped(title) + "</p>");
    for (var curve : chart.path("legend")) {
      var sample = curve.path("sample");
      legend.append(
          "<p><svg viewBox=\"0 0 %s %s\" aria-hidden=\"true\">%s</svg><b>%s</b> %s</p>"
              .formatted(
                  sample.path("width"),
                  sample.path("height"),
                  markup(sample.path("index")),
                  escaped(curve.path("label")),
                  escaped(curve.path("result"))));
    }
    var picture = chart.path("picture");
    var view = new Box(0, 0, picture.path("width").asDouble(), picture.path("height").asDouble());
    return Drawing.of(
            "", view, CHART_FONT, title.asString(), List.of(markup(picture.path("index"))))
        .withLegend(legend.toString());
  }

  private Stream<JsonNode> cards(long millis) {
    return states(scene, millis).mapToObj(scene.path("cards")::path);
  }

  /// Returns the indexes of the states that a scene's nodes have at a time.
  private static IntStream states(JsonNode scene, long millis) {
    return scene
        .path("nodes")
        .valueStream()
        .mapToInt(it -> Track.at(it.path("states"), millis).asInt(-1))
        .filter(it -> it >= 0);
  }

  static boolean isPaused(JsonNode scene, long millis) {
    return Track.at(scene.path("paused"), millis).asBoolean(false);
  }

  /// Returns whether a message waits on a link, or in a buffer that some layout shows.
  static boolean isWaiting(JsonNode page, JsonNode scene, long millis) {
    var faces =
        scene
            .path("shapes")
            .valueStream()
            .flatMap(it -> states(scene, millis).mapToObj(it.path("faces")::path));
    return Stream.of("layouts", "insides")
            .flatMap(it -> scene.path(it).valueStream())
            .anyMatch(it -> waits(it, millis).findAny().isPresent())
        || faces.anyMatch(it -> markup(page, it).contains("class='operation'"));
  }

  /// Returns whether some layout marks a message that was lost, or that changed nothing.
  static boolean hasRefusal(JsonNode scene, long millis) {
    return Stream.of("layouts", "insides")
        .flatMap(it -> scene.path(it).valueStream())
        .anyMatch(it -> marks(it, millis).has("isRefused"));
  }

  private static JsonNode marks(JsonNode layout, long millis) {
    return Track.at(layout.path("marks"), millis);
  }

  /// Returns the places of the messages that wait on links.
  private static Stream<JsonNode> waits(JsonNode layout, long millis) {
    return layout
        .path("waits")
        .valueStream()
        .filter(it -> millis < it.path("until").asLong())
        .map(it -> Track.at(it.path("places"), millis))
        .filter(JsonNode::isObject);
  }

  private static JsonNode plan(JsonNode layout, long millis) {
    return layout.path("plans").path(Track.at(layout.path("plan"), millis).asInt(0));
  }

  private String markup(JsonNode picture) {
    return markup(page, picture);
  }

  private static String markup(JsonNode page, JsonNode picture) {
    return page.path("pictures")
        .path(picture.asInt(-1))
        .valueStream()
        .map(it -> page.path("elements").path(it.asInt()).asString())
        .collect(Collectors.joining());
  }

  private static String sentences(Stream<JsonNode> texts) {
    return texts
        .map(it -> it.asString(""))
        .filter(it -> !it.isEmpty())
        .collect(Collectors.joining(". "));
  }

  private static String escaped(JsonNode text) {
    return SvgSurface.escaped(text.asString());
  }
}
