package hearsay.ui.export.page;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.journal.file.Session;
import hearsay.ui.draw.Palette;
import hearsay.ui.model.format.PointInTime;
import hearsay.ui.model.setup.ClusterChoice;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.DoubleConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// The export of a recording as a self-contained HTML player with graph, space–time diagram, values
/// and convergence status. The page works offline and uses the current language.
public final class PageExport {
  public static final String EXTENSION = ".html";

  private static final Texts TEXTS = Texts.of(PageExport.class);

  private static final List<String> TEXT_KEYS =
      List.of(
          "play",
          "pause",
          "speed",
          "theme",
          "time",
          "graph",
          "diagram",
          "values",
          "taught",
          "nothing",
          "lost",
          "crashed",
          "failed",
          "foreign",
          "keys",
          "made",
          "node",
          "linked",
          "severed",
          "left",
          "cut",
          "half",
          "worn",
          "slowed",
          "digest",
          "reply",
          "buffer",
          "more",
          "buffered",
          "released");

  private PageExport() {}

  /// Exports a range of journal positions, clamped to the recording. Interrupt the thread to
  /// cancel.
  ///
  /// @param progress receives values from 0 to 1
  /// @throws IOException with a message for the user; an existing file is left unchanged
  public static void write(
      Session session, String title, long from, long to, Path file, DoubleConsumer progress)
      throws IOException {
    write(session, title, from, to, null, file, progress);
  }

  /// Exports a page that opens at the time `at`, or at the start if `at` is null.
  public static void write(
      Session session,
      String title,
      long from,
      long to,
      @Nullable PointInTime at,
      Path file,
      DoubleConsumer progress)
      throws IOException {
    var page = page(session, title, new PageData(session, from, to).read(at, progress));
    AtomicFile.write(file, out -> out.write(page.getBytes(StandardCharsets.UTF_8)));
  }

  private static String page(Session session, String title, ObjectNode data) throws IOException {
    var end = session.journal().latest();
    var rule = end.rule();
    data.put("title", ClusterChoice.titled(title, end))
        .put("hasValues", rule.type().isCounter())
        .put("language", Language.current().toLanguageTag());
    var texts = data.putObject("texts");
    TEXT_KEYS.forEach(key -> texts.put(key, TEXTS.get(key)));

    var legend =
        switch (rule.type()) {
          case PN, VERSIONED -> TEXTS;
          case CART -> Texts.of(PageExport.class, "cart");
          case CUSTOM_COUNTER -> Texts.of(PageExport.class, "rule");
        };
    texts.put("digest", legend.get("digest")).put("taught", legend.get("taught"));
    // Names and states are untrusted and must not be able to close the script element.
    var json = data.toString().replace("<", "\\u003c");
    return resource("page.html")
        .replace(
            "/* page.css */",
            theme(":root", Palette.of(false))
                + theme(":root.dark", Palette.of(true))
                + resource("page.css"))
        .replace(
            "/* page.js */",
            resource("data.js")
                + resource("rows.js")
                + resource("carts.js")
                + resource("buffers.js")
                + resource("graph.js")
                + resource("charts.js")
                + resource("page.js"))
        .replace("{/* data */}", json);
  }

  /// Returns a CSS rule that defines the window's colours as variables.
  private static String theme(String selector, Palette palette) {
    var colours =
        new TreeMap<>(
            Map.of(
                "back",
                palette.background(),
                "card",
                palette.surface(),
                "line",
                palette.line(),
                "ink",
                palette.ink(),
                "muted",
                palette.muted(),
                "cut",
                palette.cutText(),
                "good",
                palette.good(),
                "link",
                palette.link(),
                "on-node",
                palette.onNode()));
    for (var i = 0; i < Palette.NODE_COLORS; i++) {
      colours.put("node-" + i, palette.node(i));
    }
    colours.put("behind", palette.behind());
    return colours.entrySet().stream()
        .map(it -> "--%s: #%06X;".formatted(it.getKey(), it.getValue() & 0xFFFFFF))
        .collect(Collectors.joining(" ", selector + " { ", " }\n"));
  }

  private static String resource(String name) throws IOException {
    try (var file = Objects.requireNonNull(PageExport.class.getResourceAsStream(name), name)) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
