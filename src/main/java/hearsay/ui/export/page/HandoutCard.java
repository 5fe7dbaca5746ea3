package hearsay.ui.export.page;

import hearsay.ui.draw.SvgSurface;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// A node's card in a [HandoutPicture]. It has the outline and colours of the page's card, and its
/// content as lines of text.
final class HandoutCard {
  /// The estimated width of a bold character, in font sizes.
  private static final double CHARACTER = 0.62;

  /// The least diameter of a disc that has room for a name, in pixels.
  private static final double NAMED_DISC = 36;

  private static final double LARGEST_REMARK = 18;

  /// A row with more cells than this leaves out its empty ones.
  private static final int MAX_CELLS = 3;

  private final JsonNode scene;
  private final double width;

  /// The heights of the face, of the outline and of the whole card. They differ if it is opened.
  private final double height;

  private final double outlineHeight;
  private final double bottom;
  private final StringBuilder svg = new StringBuilder();

  private HandoutCard(JsonNode scene, JsonNode plan, JsonNode box) {
    this.scene = scene;
    width = box.path("width").asDouble();
    bottom = box.path("height").asDouble();
    height = plan.path("faceHeight").asDouble(bottom);
    outlineHeight = plan.path("memoryHeight").asDouble(bottom);
  }

  /// Returns the SVG of the node with an index, which is empty if it has no card at that time.
  ///
  /// @param part the SVG of the lower part, which is drawn if the card is opened
  static String of(JsonNode scene, JsonNode plan, int index, long millis, String part) {
    var node = scene.path("nodes").path(index);
    var state = scene.path("cards").path(Track.at(node.path("states"), millis).asInt(-1));
    var box = plan.path("boxes").path(index);
    if (!state.isObject() || !box.isObject()) {
      return "";
    }
    var card = new HandoutCard(scene, plan, box);
    var title = Track.at(node.path("titles"), millis).asString();
    if (plan.path("card").asString().equals("dot")) {
      card.drawDisc(title, state);
    } else {
      card.drawCard(title, state, plan.path("em").asDouble());
    }
    if (plan.has("faceHeight")) {
      card.svg.append("<g transform=\"translate(0 %s)\">%s</g>".formatted(card.height, part));
    }
    return String.format(
        Locale.ROOT,
        "<g class=\"node %s\" style=\"--strength:%d%%\" transform=\"translate(%.0f %.0f)\">%s</g>",
        state.path("style").asString(),
        state.path("strength").asInt(0),
        box.path("x").asDouble(),
        box.path("y").asDouble(),
        card.svg);
  }

  private void drawDisc(String title, JsonNode state) {
    var style = state.path("style").asString();
    outline(style.contains("stopped") ? 2 : width / 2);
    boolean isNamed = width >= NAMED_DISC;
    if (isNamed) {
      write(title, "name", 0.3 * height, 0.3 * width);
    }
    write(
        state.path("value").asString(),
        "value",
        (isNamed ? 0.68 : 0.5) * height,
        (isNamed ? 0.45 : 0.62) * width);
    if (style.contains("down")) {
      svg.append(
          String.format(
              Locale.ROOT,
              "<path class=\"cross\" d=\"M0 0L%1$.0f %1$.0fM%1$.0f 0L0 %1$.0f\"/>",
              width));
    }
  }

  private void drawCard(String title, JsonNode state, double em) {
    outline(0.7 * em);
    var content = scene.path("contents").path(state.path("row").asInt());
    var lines = state.has("emptied") ? List.of(state.path("emptied").asString()) : lines(content);
    double step = height / (3 + lines.size());
    write(title, "name", 0.7 * step, Math.min(1.2 * em, 0.85 * step));
    write(
        content.has("slots") ? items(content) : state.path("value").asString(),
        "value",
        1.95 * step,
        Math.min(3 * em, 1.4 * step));
    for (int line = 0; line < lines.size(); line++) {
      write(lines.get(line), "line", (3.25 + line) * step, Math.min(em, 0.8 * step));
    }
    double remark = Math.min(em, LARGEST_REMARK);
    write(state.path("above").asString(), "tag above", -0.6 * remark, remark);
    write(state.path("below").asString(), "tag below", bottom + 0.7 * remark, remark);
  }

  private String items(JsonNode cart) {
    return cart.path("slots")
        .valueStream()
        .filter(it -> it.path("isIn").asBoolean())
        .map(
            it ->
                joined(
                    " ",
                    Stream.concat(
                        Stream.of(it.path("name").asString()),
                        cells(it.path("dots")).map(dot -> dot.path("figure").asString()))))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private List<String> lines(JsonNode content) {
    var lines = new ArrayList<String>();
    for (var row : content.path(content.has("slots") ? "notes" : "rows")) {
      boolean isLong = row.path("cells").size() > MAX_CELLS;
      var cells =
          cells(row.path("cells"))
              .filter(it -> !isLong || it.path("weight").asDouble() > 0)
              .map(
                  it ->
                      joined(
                          ":",
                          Stream.of(it.path("label").asString(), it.path("figure").asString())));
      lines.add(joined(" ", Stream.of(row.path("label").asString(), joined(" · ", cells))));
    }
    lines.add(content.path("clock").asString(""));
    lines.removeIf(String::isEmpty);
    return lines;
  }

  private Stream<JsonNode> cells(JsonNode indexes) {
    return indexes.valueStream().map(it -> scene.path("cells").path(it.asInt()));
  }

  private static String joined(String separator, Stream<String> parts) {
    return parts.filter(it -> !it.isEmpty()).collect(Collectors.joining(separator));
  }

  private void outline(double radius) {
    svg.append(
        String.format(
            Locale.ROOT,
            "<rect class=\"card\" width=\"%.0f\" height=\"%.0f\" rx=\"%.0f\"/>",
            width,
            outlineHeight,
            radius));
  }

  /// Centres a text at a height. It shrinks if it is wider than the card.
  private void write(String text, String style, double middle, double largest) {
    if (!text.isEmpty()) {
      double size = Math.min(largest, 0.95 * width / (CHARACTER * text.length()));
      svg.append(
          String.format(
              Locale.ROOT,
              "<text class=\"%s\" x=\"%.0f\" y=\"%.0f\" font-size=\"%.1f\">%s</text>",
              style,
              width / 2,
              middle + 0.35 * size,
              size,
              SvgSurface.escaped(text)));
    }
  }
}
