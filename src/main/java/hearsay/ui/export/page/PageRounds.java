package hearsay.ui.export.page;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.RecordedScene;
import hearsay.ui.chart.ChartSurface;
import hearsay.ui.chart.SpreadDrawing;
import hearsay.ui.graph.model.CallArrow;
import hearsay.ui.model.gossip.ComparedScenes;
import hearsay.ui.model.gossip.SceneCurves;
import hearsay.ui.model.gossip.ShownCurve;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// Gossip in rounds on a page: the arrows of the latest calls, and the chart of the curves.
final class PageRounds {
  /// The chart's size and font size, and the size of a sample in its legend, in pixels.
  private static final int WIDTH = 288;

  private static final int HEIGHT = 176;
  private static final int EM = 16;
  private static final int SAMPLE_WIDTH = 2 * EM;

  /// What a chart starts with: its scene's title, and the curves with which it is compared.
  record Curves(String title, List<SceneCurves> earlier) {
    static final Curves NONE = new Curves("", List.of());

    static Curves of(RecordedScene shown, List<RecordedScene> before) {
      var compared =
          ComparedScenes.of(shown.scene(), before.stream().map(RecordedScene::scene).toList());
      return new Curves(
          shown.scene().title(),
          before.stream()
              .filter(it -> compared.contains(it.scene()))
              .map(SceneCurves::atEndOf)
              .toList());
    }
  }

  private final List<SceneCurves> earlier;
  private final Pool<String> nodes;
  private final PagePictures pictures;
  private final NavigableMap<Long, List<CallArrow>> calls = new TreeMap<>();
  private final Track charts = new Track();
  private final Pool<ObjectNode> arrows = new Pool<>();
  private SceneCurves curves;
  private @Nullable SpreadDrawing drawn;

  PageRounds(Curves start, Pool<String> nodes, PagePictures pictures) {
    earlier = start.earlier();
    curves = SceneCurves.titled(start.title());
    this.nodes = nodes;
    this.pictures = pictures;
  }

  void sample(ClusterSnapshot now, long millis) {
    var latest = CallArrow.of(now);
    if (calls.isEmpty() || !calls.lastEntry().getValue().equals(latest)) {
      calls.put(millis, latest);
    }
    int size = now.nodes().size();

    curves = curves.at(now);
    var drawing =
        now.rounds().isOn() ? new SpreadDrawing(curves.latestAfter(earlier.stream()), size) : null;
    if (!Objects.equals(drawing, drawn)) {
      drawn = drawing;
      charts.set(millis, drawing == null ? PageJson.object() : chart(drawing));
    }
  }

  private int indexOf(CallArrow arrow) {
    return arrows.indexOf(
        PageJson.object()
            .put("from", nodes.indexOf(arrow.link().from()))
            .put("to", nodes.indexOf(arrow.link().to()))
            .put("kind", arrow.kind().name().toLowerCase(Locale.ROOT))
            .put("isReply", arrow.isReply())
            .put("lane", arrow.lane()));
  }

  private ObjectNode chart(SpreadDrawing drawing) {
    var picture =
        pictures.add(
            WIDTH,
            HEIGHT,
            surface ->
                drawing.draw(new ChartSurface(surface, WIDTH, HEIGHT, EM), PagePictures.PALETTE));
    return PageJson.object()
        .set("picture", picture)
        .putPOJO(
            "legend",
            IntStream.range(0, drawing.curves().size())
                .mapToObj(index -> legend(drawing, index))
                .toList());
  }

  private ObjectNode legend(SpreadDrawing drawing, int index) {
    var curve = drawing.curves().get(index);
    boolean isAmbiguous =
        drawing.curves().stream().filter(it -> settings(it).equals(settings(curve))).count() > 1;
    var sample =
        pictures.add(
            SAMPLE_WIDTH,
            EM,
            surface ->
                drawing.drawSample(
                    index, new ChartSurface(surface, SAMPLE_WIDTH, EM, EM), PagePictures.PALETTE));
    return PageJson.object()
        .set("sample", sample)
        .put("label", curve.label())
        .put("shortLabel", isAmbiguous ? curve.label() : settings(curve))
        .put("result", curve.result())
        .put("description", curve.description());
  }

  /// Names a curve without its scene.
  private static String settings(ShownCurve curve) {
    return new ShownCurve(curve.points(), curve.modes(), "").label();
  }

  long changedMillis() {
    return Math.max(calls.lastKey(), charts.changedMillis());
  }

  NavigableMap<Long, List<CallArrow>> calls() {
    return calls;
  }

  void writeTo(ObjectNode scene) {
    var track = new Track();
    calls.forEach((millis, it) -> track.set(millis, it.stream().map(this::indexOf).toList()));
    scene
        .set("arrows", PageJson.table(arrows.values().stream()))
        .putPOJO("calls", track.json())
        .putPOJO("charts", charts.json());
  }
}
