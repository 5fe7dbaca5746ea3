package hearsay.ui.chart;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.draw.Surface;
import hearsay.ui.model.gossip.ShownCurve;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.scene.AccessibleRole;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The curves of gossip in rounds, with a title and a legend. JavaFX thread only.
public final class SpreadChart extends VBox {
  private static final Texts TEXTS = Texts.of(SpreadChart.class);

  private record Content(SpreadDrawing drawing, Palette colors, double em, Locale language) {}

  private final Picture plot = new Picture("spread-plot");
  private final VBox legend = FormControls.column("spread-legend");
  private @Nullable Content shown;

  public SpreadChart() {
    getStyleClass().add("spread-chart");
    plot.setId("spreadCurves");
    plot.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setVgrow(plot, Priority.ALWAYS);
    legend.setMinHeight(USE_PREF_SIZE);
    getChildren()
        .addAll(FormControls.label(() -> TEXTS.get("spread.title"), "heading"), plot, legend);
  }

  /// Draws the curves, unless nothing has changed.
  ///
  /// @param em the font size in pixels
  public void show(List<ShownCurve> curves, int nodes, Palette colors, double em) {
    var content = new Content(new SpreadDrawing(curves, nodes), colors, em, Language.current());
    if (content.equals(shown)) {
      return;
    }
    shown = content;
    plot.paint(em, surface -> content.drawing.draw(surface, colors));
    var description = curves.stream().map(ShownCurve::description).collect(Collectors.joining(" "));
    plot.setAccessibleText(curves.isEmpty() ? TEXTS.get("spread.title") : description);
    legend
        .getChildren()
        .setAll(
            IntStream.range(0, curves.size()).mapToObj(index -> entry(content, index)).toList());
  }

  private FlowPane entry(Content content, int index) {
    var curve = content.drawing.curves().get(index);
    var sample = new Picture("spread-sample");
    sample.paint(content.em, surface -> content.drawing.drawSample(index, surface, content.colors));
    var name = FormControls.label(curve.label(), "spread-name");
    name.setGraphic(sample);
    int argb = content.colors.gossip(ShownCurve.colour(curve.modes().getFirst().style()));
    name.setStyle("-fx-text-fill: " + Argb.css(argb) + ";");
    var result = FormControls.label(curve.result(), "spread-result");
    name.maxWidthProperty().bind(widthProperty());
    result.maxWidthProperty().bind(widthProperty());
    var entry = new FlowPane(name, result);
    entry.setMinWidth(0);
    return entry;
  }

  /// A region that paints itself again when its size changes.
  private static final class Picture extends Region {
    private final PixelLayer pixels = new PixelLayer();
    private Consumer<Surface> painter = _ -> {};

    Picture(String styleClass) {
      getStyleClass().add(styleClass);
      getChildren().add(pixels);
    }

    void paint(double em, Consumer<ChartSurface> drawing) {
      painter = surface -> drawing.accept(new ChartSurface(surface, getWidth(), getHeight(), em));
      requestLayout();
    }

    @Override
    protected void layoutChildren() {
      if (getWidth() >= 1 && getHeight() >= 1) {
        var window = getScene().getWindow();
        pixels.fit(getWidth(), getHeight(), window == null ? 1 : window.getOutputScaleX());
        pixels.draw(painter);
      }
    }
  }
}
