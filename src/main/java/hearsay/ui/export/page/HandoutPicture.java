package hearsay.ui.export.page;

import hearsay.ui.draw.SvgSurface;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// The stage of a scene at rest, as static SVG for a [PageHandout]. Links, waiting messages, the
/// diagram and the chart are the [PagePictures] that the page's scripts show.
record HandoutPicture(JsonNode page, JsonNode scene, StillCalls calls) {
  /// The room above and below the graph for the remarks on its cards, in pixels.
  private static final int MARGIN = 20;

  /// Returns a `figure` element of what a press leads to.
  String at(JsonNode press) {
    long millis = press.path("time").asLong();
    var stage = press.path("stage").asString();
    if (stage.equals("inside")) {
      return inside(millis);
    }
    var html = new StringBuilder("<figure>");
    if (!stage.equals("diagram")) {
      html.append(graph(millis));
    }
    if (!stage.equals("graph")) {
      var figure =
          scene
              .path("figures")
              .path(Track.at(scene.path("diagram"), millis).path("figure").asInt());
      html.append(svg(figure.path("picture"), text("diagram")));
    }
    var chart = Track.at(scene.path("charts"), millis);
    if (chart.has("picture")) {
      html.append("<div><b>")
          .append(text("curves"))
          .append("</b>")
          .append(svg(chart.path("picture"), text("curves")));
      for (var curve : chart.path("legend")) {
        var label = escaped(curve.path("label"));
        html.append(
            "<p>%s <b>%s</b> %s</p>"
                .formatted(svg(curve.path("sample"), label), label, escaped(curve.path("result"))));
      }
      html.append("</div>");
    }
    return html.append("</figure>\n").toString();
  }

  private String graph(long millis) {
    var layout = layout(millis);
    return svg(
        plan(layout, millis).path("card").asString(),
        -MARGIN,
        layout.path("width").asInt(),
        layout.path("height").asInt() + 2 * MARGIN,
        text("graph"),
        calls.at(scene.path("layouts").valueStream().toList().indexOf(layout), millis)
            + shapes(layout, millis));
  }

  /// The phone's layout is legible on any screen. On paper, its band stands beside its cards.
  private String inside(long millis) {
    var layout = scene.path("insides").path(1);
    int top = layout.path("top").asInt();
    int width = layout.path("width").asInt();
    var band =
        layout
            .path("band")
            .valueStream()
            .map(it -> markup(Track.at(it, millis)))
            .collect(Collectors.joining());
    var texts =
        Track.at(scene.path("panels"), millis)
            .valueStream()
            .map(it -> escaped(scene.path("panelTexts").path(it.asInt())))
            .collect(Collectors.joining(". "));
    var style = plan(layout, millis).path("card").asString();
    var cards = markup(Track.at(layout.path("registrations"), millis)) + shapes(layout, millis);
    return "<figure class=\"inside\">%s%s</figure>\n"
        .formatted(
            svg("", top, width, 1 - top, texts, band),
            svg(style, 0, width, layout.path("height").asInt(), text("graph"), cards));
  }

  private String shapes(JsonNode layout, long millis) {
    var plan = plan(layout, millis);
    var shapes = new StringBuilder(markup(Track.at(layout.path("links"), millis).path("picture")));
    for (int index = 0; index < scene.path("nodes").size(); index++) {
      var part = markup(Track.at(layout.path("parts").path(index), millis));
      shapes.append(card(plan, index, millis, part));
    }
    for (var wait : layout.path("waits")) {
      var place = Track.at(wait.path("places"), millis);
      if (place.isObject() && millis < wait.path("until").asLong()) {
        shapes.append(markup(place.path("surroundings"))).append(markup(place.path("body")));
      }
    }
    return shapes.toString();
  }

  /// Returns the page's picture of the node with an index, if it has a card at that time.
  private String card(JsonNode plan, int index, long millis, String part) {
    var node = scene.path("nodes").path(index);
    int state = Track.at(node.path("states"), millis).asInt(-1);
    var box = plan.path("boxes").path(index);
    if (state < 0 || !box.isObject()) {
      return "";
    }
    var card = scene.path("cards").path(state);
    var shape = scene.path("shapes").path(plan.path("shape").asInt());
    return "<g class=\"node %s\" style=\"--strength:%s%%\" transform=\"translate(%s %s)\">%s%s%s</g>"
        .formatted(
            card.path("style").asString(),
            card.path("strength").asInt(0),
            box.path("x").asDouble(),
            box.path("y").asDouble(),
            markup(shape.path("faces").path(state)),
            markup(shape.path("names").path(Track.at(node.path("titles"), millis).asInt())),
            plan.has("faceHeight")
                ? "<g transform=\"translate(0 %s)\">%s</g>".formatted(plan.path("faceHeight"), part)
                : "");
  }

  /// Returns the layout for half a slide, unless the cards of a whole slide have more detail.
  private JsonNode layout(long millis) {
    var whole = scene.path("layouts").path(0);
    var half = scene.path("layouts").path(1);
    return plan(whole, millis).path("card").equals(plan(half, millis).path("card")) ? half : whole;
  }

  private static JsonNode plan(JsonNode layout, long millis) {
    return layout.path("plans").path(Track.at(layout.path("plan"), millis).asInt(0));
  }

  private String svg(JsonNode picture, String label) {
    return svg(
        "",
        0,
        picture.path("width").asInt(),
        picture.path("height").asInt(),
        label,
        markup(picture.path("index")));
  }

  private static String svg(
      String style, int top, int width, int height, String label, String shapes) {
    return "<svg class=\"%s\" viewBox=\"0 %s %s %s\" role=\"img\" aria-label=\"%s\">%s</svg>"
        .formatted(style, top, width, height, label, shapes);
  }

  private String markup(JsonNode picture) {
    return page.path("pictures")
        .path(picture.asInt(-1))
        .valueStream()
        .map(it -> page.path("elements").path(it.asInt()).asString())
        .collect(Collectors.joining());
  }

  private String text(String key) {
    return escaped(page.path("texts").path(key));
  }

  private static String escaped(JsonNode text) {
    return SvgSurface.escaped(text.asString());
  }
}
