package hearsay.ui.export.page;

import hearsay.base.text.Texts;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.model.Shade;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// The key to the signs in a [HandoutFigure]. It has the samples and words of the page's legend.
final class HandoutKey {
  private static final String RING = "M-8 0a8 8 0 1 0 16 0a8 8 0 1 0-16 0";
  private static final String ARROW = "M-10 0H3V-4L10 0L3 4V0";

  /// @param cause the name of what calls for it: a card's style, a call's kind, a fault or a wait
  /// @param key that of its text on the page
  /// @param style the classes of its sample
  private record Sign(String cause, String key, String style, String path) {}

  private static final List<Sign> SIGNS =
      List.of(
          new Sign("heard", "early", "card early", RING),
          new Sign("heard", "late", "card late", RING),
          new Sign("behind", "behind", "card behind", RING),
          new Sign("spreading", "spreading", "card spreading", RING),
          new Sign("stopped", "stopped", "card stopped", "M-8-8H8V8H-8Z"),
          new Sign("useful", "useful", "call useful", ARROW),
          new Sign("asked", "asked", "call asked", ARROW),
          new Sign("plain", "call", "call", ARROW),
          new Sign("lost", "lost", "cross", "M-6-6L6 6M6-6L-6 6"),
          new Sign("cut", "cut", "cross", "M-10 0h7m6 0h7"),
          new Sign("half", "half", "cross", "M-10 0H7m0-8v16"),
          new Sign("worn", "worn", "wait", "M-10 0h13m4 0h3"),
          new Sign("waiting", "waiting", "frame", "M-9-6H3L9 0L3 6H-9Z"),
          new Sign("buffered", "buffered", "wait", RING),
          new Sign("released", "released", "frame", "M0-8L8 0L0 8L-8 0Z"));

  private HandoutKey() {}

  /// Returns the HTML of an entry for each sign that one of the `causes` calls for.
  static List<String> entries(Set<String> causes, JsonNode texts) {
    var entries =
        SIGNS.stream()
            .filter(it -> causes.contains(it.cause))
            .map(
                it ->
                    ("<span><svg viewBox=\"-10 -10 20 20\" aria-hidden=\"true\">"
                            + "<path class=\"%s\" d=\"%s\" stroke-width=\"2\"/></svg>%s</span>")
                        .formatted(
                            it.style, it.path, SvgSurface.escaped(texts.path(it.key).asString())));
    var rounds = Texts.of(Shade.class, "rounds");
    var round = SvgSurface.escaped(rounds.get("heard.disc", 3) + ": " + rounds.get("heard", 3));
    return Stream.concat(
            entries, Stream.of("<span>" + round + "</span>").filter(_ -> causes.contains("round")))
        .toList();
  }
}
