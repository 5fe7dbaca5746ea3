package hearsay.ui.export.page;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.chart.ChartSurface;
import hearsay.ui.chart.SpreadDrawing;
import hearsay.ui.graph.model.CallArrow;
import hearsay.ui.model.gossip.SceneCurves;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// Gossip in rounds on a page: the arrows of the latest calls, and the chart of the curves.
final class PageRounds {
  /// The chart's size and font size, and the size of a sample in its legend, in pixels.
  private static final int WIDTH = 320;

  private static final int HEIGHT = 190;
  private static final int EM = 16;
  private static final int SAMPLE_WIDTH = 2 * EM;

  /// The curves of the previous scenes, by their number of nodes.
  private final Map<Integer, List<SceneCurves>> earlier;

  private final Pool<String> nodes;
  private final PagePictures pictures;
  private final Track calls = new Track();
  private final Track charts = new Track();
  private final Pool<ObjectNode> arrows = new Pool<>();
  private SceneCurves curves = SceneCurves.NONE;
  private @Nullable SpreadDrawing drawn;

  /// @param earlier the ends of the previous scenes, whose curves stay in the chart
  PageRounds(List<ClusterSnapshot> earlier, Pool<String> nodes, PagePictures pictures) {
    this.earlier =
        earlier.stream()
            .collect(
                Collectors.groupingBy(
                    it -> it.nodes().size(),
                    Collectors.mapping(SceneCurves.NONE::at, Collectors.toList())));
    this.nodes = nodes;
    this.pictures = pictures;
  }

  void sample(ClusterSnapshot now, long millis) {
    calls.set(millis, CallArrow.of(now).stream().map(this::indexOf).toList());
    int size = now.nodes().size();
    var alike = earlier.getOrDefault(size, List.of()).stream();
    curves = curves.at(now);
    var drawing = now.rounds().isOn() ? new SpreadDrawing(curves.latestAfter(alike), size) : null;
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
        .put("result", curve.result())
        .put("description", curve.description());
  }

  long changedMillis() {
    return Math.max(calls.changedMillis(), charts.changedMillis());
  }

  void writeTo(ObjectNode scene) {
    scene
        .set("arrows", PageJson.table(arrows.values().stream()))
        .putPOJO("calls", calls.json())
        .putPOJO("charts", charts.json());
  }
}
