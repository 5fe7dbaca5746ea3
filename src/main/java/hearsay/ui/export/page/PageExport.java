package hearsay.ui.export.page;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.Resources;
import hearsay.base.text.Direction;
import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.journal.file.Recording;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.RecordedScene;
import hearsay.story.Lecture;
import hearsay.ui.chart.SpreadDrawing;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.model.GossipRole;
import hearsay.ui.model.format.PointInTime;
import hearsay.ui.model.setup.ClusterChoice;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Writes a story or a recording as one web page, which works offline and uses the current
/// language. Interrupt the thread to cancel. If an export fails, an existing file is left
/// unchanged.
public final class PageExport {
  public static final String EXTENSION = ".html";

  private static final Texts TEXTS = Texts.of(PageExport.class);
  private static final List<String> TEXT_KEYS =
      List.of(
          "back",
          "next",
          "scenes",
          "count",
          "play",
          "pause",
          "paused",
          "speed",
          "theme",
          "time",
          "graph",
          "diagram",
          "values",
          "nothing",
          "lost",
          "keys",
          "replay",
          "replay.key",
          "progress",
          "made",
          "cut",
          "half",
          "worn",
          "slowed",
          "message",
          "buffered",
          "released",
          "behind",
          "filled",
          "useful",
          "call",
          "asked",
          "waiting",
          "print",
          "handout",
          "view",
          "view.graph",
          "view.both",
          "view.diagram",
          "pick",
          "pick.keys",
          "pick.again",
          "pick.setup",
          "pick.fixed",
          "pick.yours",
          "pick.right",
          "pick.wrong",
          "pick.answer",
          "end",
          "score",
          "score.total",
          "score.predicted",
          "score.surprise",
          "score.retry",
          "score.clear",
          "score.clear.ask",
          "score.clear.yes",
          "score.clear.no",
          "score.missed",
          "score.skipped",
          "resume",
          "resume.score",
          "unsaved");
  private static final List<String> SCRIPTS =
      List.of(
          "data",
          "links",
          "cards",
          "messages",
          "inside",
          "graph",
          "charts",
          "board",
          "storage",
          "anchors",
          "answers",
          "place",
          "quiz",
          "score",
          "words",
          "slide",
          "page",
          "keys");

  /// A placeholder in `page.html`.
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");

  private final ObjectNode page = PageJson.object();
  private final PagePictures pictures = new PagePictures();
  private final List<StillCalls> calls = new ArrayList<>();

  /// A part of a recording: the journal positions `from` to `to`, which are clamped to it.
  ///
  /// @param at the time at which the page opens, or null for the start
  public record Range(long from, long to, @Nullable PointInTime at) {
    public static final Range ALL = new Range(0, Long.MAX_VALUE, null);
  }

  private PageExport(String title, boolean isStory) {
    page.put("title", Direction.marked(title))
        .put("isStory", isStory)
        .put("language", Language.current().toLanguageTag());
    page.put("travel", PageWaits.TRAVEL_MILLIS).put("diagramEm", PageDiagram.EM);
    PageLegend.writeTo(page);
    var texts = page.putObject("texts");
    TEXT_KEYS.forEach(key -> texts.put(key, TEXTS.get(key)));
    texts.put("spreading", GossipRole.SPREADING.text()).put("stopped", GossipRole.STOPPED.text());
    texts.put("curves", Texts.of(SpreadDrawing.class).get("spread.title"));
  }

  /// Exports a recording, which also plays by the clock.
  ///
  /// @param progress receives values from 0 to 1
  /// @throws IOException with a message for the user
  public static void write(
      Recording recording,
      String title,
      Range range,
      PageOptions options,
      Path file,
      DoubleConsumer progress)
      throws IOException {
    var live = recording.journal();
    var journal = live.recordedUntil(live.end()); // a live journal keeps growing
    long first = Math.clamp(range.from(), journal.begin(), journal.end());
    var presses =
        PagePress.of(journal, first, Math.clamp(range.to(), first, journal.end()), options);
    var export =
        new PageExport(ClusterChoice.titled(title, journal.latest()), /* isStory= */ false);
    var copy =
        new Recording(journal, recording.bookmarks(), recording.layout(), recording.rows(), 0);
    var data =
        new PageData(
            copy, first, presses, /* isStory= */ false, PageRounds.Curves.NONE, export.pictures);
    export.add(data.read(range.at(), progress), data, journal.latest());
    export.save(file);
  }

  /// Exports some scenes of a lecture, with their words and without their notes.
  ///
  /// @param name names the page if the lecture has no title
  public static void write(
      Lecture lecture,
      List<RecordedScene> scenes,
      String name,
      PageOptions options,
      Path file,
      DoubleConsumer progress)
      throws IOException {
    var export =
        new PageExport(lecture.title().isEmpty() ? name : lecture.title(), /* isStory= */ true);

    var done = new ArrayList<RecordedScene>();
    for (var scene : scenes) {
      var journal = scene.journal();
      long first = scene.positions().getFirst();
      if (journal.begin() > first) {
        throw new IOException(TEXTS.get("too_long", done.size() + 1));
      }
      var presses = PagePress.of(scene, options);
      var data =
          new PageData(
              new Recording(journal, List.of(), Map.of(), 0),
              first,
              presses,
              /* isStory= */ true,
              PageRounds.Curves.of(scene, done),
              export.pictures);
      var json = data.read(null, part -> progress.accept((done.size() + part) / scenes.size()));
      json.put("title", Direction.marked(scene.presses().getFirst().text()));
      // An author who captions the steps also chooses what to call the rule.
      if (presses.stream().anyMatch(PagePress::hasCards)
          && presses.stream().noneMatch(PagePress::hasCaption)) {
        json.put("rule", ClusterChoice.name(journal.latest()));
      }
      export.add(json, data, journal.latest());
      done.add(scene);
    }
    export.save(file);
  }

  private void add(ObjectNode scene, PageData data, ClusterSnapshot end) {
    calls.add(data.calls());
    var type = end.rule().type();
    page.withArrayProperty("scenes").add(scene.put("hasValues", type.isCounter()));
  }

  private void save(Path file) throws IOException {
    pictures.writeTo(page);
    var script = new StringBuilder();
    for (var name : SCRIPTS) {
      script.append(resource(name + ".js"));
    }
    var handout = PageHandout.of(JsonMapper.shared().readTree(page.toString()), calls);
    pictures.pack(page);
    var json = page.toString();
    var parts =
        Map.of(
            "language", Language.current().toLanguageTag(),
            "title", SvgSurface.escaped(page.path("title").asString()),
            "styles",
                PagePictures.styles()
                    + resource("page.css")
                    + resource("graph.css")
                    + resource("charts.css")
                    + resource("inside.css")
                    + resource("reader.css")
                    + resource("handout.css"),
            "handout", handout,
            // Words, names and states are untrusted and must not be able to close the script
            // element.
            "data", json.replace("</", "<\\/").replace("<!", "\\u003c!"),
            "script", script.toString());
    // One pass, because the user's words may look like a placeholder.
    var html =
        PLACEHOLDER
            .matcher(resource("page.html"))
            .replaceAll(
                it -> Matcher.quoteReplacement(Objects.requireNonNull(parts.get(it.group(1)))));
    AtomicFile.write(file, out -> out.write(html.getBytes(StandardCharsets.UTF_8)));
  }

  private static String resource(String name) {
    return Resources.text(PageExport.class, name);
  }
}
