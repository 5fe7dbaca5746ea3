package hearsay.ui.export.page;

import hearsay.ui.draw.SvgSurface;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The signs of a page's pictures, for the legend of its stage and the keys of its handout.
final class PageLegend {
  private static final String RING = "M-8 0a8 8 0 1 0 16 0a8 8 0 1 0-16 0";
  private static final String CARD = "M-9-7H9V7H-9Z";
  private static final String ARROW = "M-10 0H3V-4L10 0L3 4V0";
  private static final String TAG = "M-9-6H3L9 0L3 6H-9Z";

  /// @param key that of its text on the page
  /// @param cause the name of what calls for it: a card's style, a call's kind, a fault or a wait
  /// @param selector finds that in the stage's graph; empty if the page's data name it
  /// @param style the classes of its sample
  private record Sign(String key, String cause, String selector, String style, String path) {}

  private static final List<Sign> SIGNS =
      List.of(
          new Sign("filled", "filled", ".filled", "card filled", CARD),
          new Sign("spreading", "spreading", ".tiny .spreading", "card spreading", RING),
          new Sign("stopped", "stopped", ".tiny .stopped", "card stopped", "M-8-8H8V8H-8Z"),
          new Sign("useful", "useful", ".useful", "call useful", ARROW),
          new Sign("asked", "asked", ".asked", "call asked", ARROW),
          new Sign("call", "plain", ".call.plain", "call", ARROW),
          new Sign("cut", "cut", "", "cross", "M-10 0h7m6 0h7"),
          new Sign("half", "half", "", "cross", "M-10 0H7m0-8v16"),
          new Sign("worn", "worn", "", "wait", "M-10 0h13m4 0h3"),
          new Sign("waiting", "waiting", ".waiting", "frame", TAG),
          new Sign("buffered", "buffered", "", "wait", RING),
          new Sign("released", "released", "", "frame", "M0-8L8 0L0 8L-8 0Z"),
          // Only moving messages have the next two, so a handout has neither.
          new Sign("message", "", ".news", "frame", RING),
          new Sign("nothing", "", ".old", "frame old", "M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0"),
          new Sign("lost", "lost", ".lost", "cross", "M-7-7L7 7M7-7L-7 7"));

  private PageLegend() {}

  static void writeTo(ObjectNode page) {
    var signs = page.putArray("signs");
    for (var sign : SIGNS) {
      var json = signs.addObject().put("key", sign.key).put("selector", sign.selector);
      json.put("style", sign.style).put("d", sign.path);
    }
  }

  /// Returns the HTML of an entry for each sign that one of the `causes` calls for.
  static List<String> entries(Set<String> causes, JsonNode texts) {
    return SIGNS.stream()
        .filter(it -> !it.cause.isEmpty() && causes.contains(it.cause))
        .map(it ->
            ("<span><svg viewBox=\"-10 -10 20 20\" aria-hidden=\"true\">"
                    + "<path class=\"%s\" d=\"%s\" stroke-width=\"2\"/></svg>%s</span>")
                .formatted(it.style, it.path, SvgSurface.escaped(texts.path(it.key).asString())))
        .toList();
  }
}
