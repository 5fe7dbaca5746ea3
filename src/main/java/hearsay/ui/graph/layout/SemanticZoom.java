package hearsay.ui.graph.layout;

import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CollapsedNodes;
import java.util.LinkedHashMap;
import java.util.List;

/// A zoom that moves cards apart and shows more detail on them. Text grows only up to a maximum
/// size.
public final class SemanticZoom {
  private SemanticZoom() {}

  /// The largest card size that fits at a zoom factor.
  static CardMetrics metrics(
      CardPlan whole, double zoom, Box graphBounds, TextSize text, CardForm form) {
    if (whole.metrics().isOpened()) {
      return OpenedLayout.zoomed(whole.metrics(), zoom, form);
    }
    var centers = whole.boxes().values().stream().map(Box::center).toList();
    var pixels = graphBounds.width() * graphBounds.height();
    return CardSizes.of(centers.size(), pixels, text.cards(), form)
        .filter(size -> CardMetrics.LARGEST.compare(size, whole.metrics()) < 0)
        .filter(size -> Clearance.areApart(boxes(centers, zoom, size), CardLayout.gap(size) / 2))
        .findFirst()
        .orElse(whole.metrics());
  }

  private static List<Box> boxes(List<Point> centers, double zoom, CardMetrics size) {
    return centers.stream()
        .map(at -> new Point(at.x() * zoom, at.y() * zoom))
        .map(at -> Box.around(at, size.width(), size.height()))
        .toList();
  }

  /// Transforms a layout to window coordinates, given the bounds of the whole zoomed graph.
  public static CardPlan transform(
      CardPlan whole, CardMetrics metrics, double zoom, Box graphBounds) {
    var collapsed =
        whole.collapsedMetrics().equals(whole.metrics()) ? metrics : whole.collapsedMetrics();
    var seen = new LinkedHashMap<String, Box>();
    whole
        .boxes()
        .forEach((name, box) -> {
          var size = name.equals(CollapsedNodes.NAME) ? collapsed : metrics;
          var center = box.center();
          var at =
              new Point(graphBounds.x() + center.x() * zoom, graphBounds.y() + center.y() * zoom);
          seen.put(name, Box.around(at, size.width(), size.height()));
        });
    var islands =
        whole.islands().stream()
            .map(it -> it.in(transform(it.frame(), zoom, graphBounds), it.opacity()))
            .toList();
    return new CardPlan(metrics, seen, whole.collapsed(), collapsed, islands).snapped();
  }

  private static Box transform(Box box, double zoom, Box graphBounds) {
    return new Box(
        graphBounds.x() + box.x() * zoom,
        graphBounds.y() + box.y() * zoom,
        box.width() * zoom,
        box.height() * zoom);
  }
}
