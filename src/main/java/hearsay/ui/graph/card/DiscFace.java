package hearsay.ui.graph.card;

import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.model.CardTitles;
import hearsay.ui.graph.model.Shade;
import hearsay.ui.graph.model.Slice;
import hearsay.ui.graph.style.Styles;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Arc;
import javafx.scene.shape.ArcType;
import javafx.util.Duration;

/// A node drawn as a clickable disc. Depending on its size, the disc shows the node's name and
/// value, only the value, or nothing, on top of its [Slice]s. A crashed node shows a cross.
final class DiscFace implements CardFace {
  private static final int MOST_DIGITS = 3;

  /// The font size of a short value that is alone on its disc, as a fraction of the diameter.
  private static final double SHORT_VALUE = 0.56;

  private static final int NAME_CHARACTERS = CardTitles.MIN_WIDTH;

  /// The tooltip delay. It is short because a small disc shows its node's name only in the tooltip.
  private static final Duration TOOLTIP_DELAY = Duration.millis(150);

  private final Button disc = new Button();
  private final Label name = Styles.styled(new Label(), "disc-name");
  private final Label value = Styles.styled(new Label(), "disc-value");
  private final Region down = Styles.styled(new Region(), "down-sign");

  private final Arc core = Styles.styled(new Arc(0, 0, 0, 0, 0, 360), "core");
  private final Pane pie = new Pane();
  private List<Slice> slices = List.of();
  private double radius;

  DiscFace(String node, Runnable open) {
    value.setId("value-" + node);
    var labels = new VBox(name, value, down);
    labels.setAlignment(Pos.CENTER);
    pie.setMouseTransparent(true);
    disc.setGraphic(new StackPane(pie, labels));
    disc.setId("open-" + node);
    disc.getStyleClass().setAll("disc");
    disc.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
    disc.setOnAction(any -> {
      disc.setTooltip(null); // it would cover the popover, which has the same information
      open.run();
    });
    disc.setOnMouseEntered(any -> installTooltip());
    disc.setMinSize(0, 0);
    disc.setMaxSize(Double.MAX_VALUE, Double.MAX_VALUE);
  }

  @Override
  public Node node() {
    return disc;
  }

  @Override
  public void show(CardModel model, CardMetrics metrics) {
    var valueSize = valueSize(model, metrics);
    var letter = model.content().letter();
    name.setText((model.shortTitle(NAME_CHARACTERS) + " " + letter).strip());
    value.setText(Shade.discText(model));
    Visibility.set(name, metrics.fit() == CardFit.ROOMY);
    value.setStyle(valueSize > 0 && valueSize != metrics.em() ? Styles.fontSize(valueSize) : "");
    Styles.toggle(disc, "without-value", valueSize == 0 && !model.isDown() && !model.isGone());
    Visibility.set(value, !model.isDown() && valueSize > 0);
    Visibility.set(down, model.isDown());
    disc.setAccessibleText(model.accessibleText());
    if (!model.discSlices().equals(slices) || radius != metrics.width() / 2) {
      slices = model.discSlices();
      radius = metrics.width() / 2;
      drawPie();
    }
    core.setVisible(valueSize > 0 && !slices.isEmpty());
  }

  /// Reuses the arcs, because JavaFX has to match the style sheets against each new one.
  private void drawPie() {
    var arcs = pie.getChildren();
    while (arcs.size() <= slices.size() && !slices.isEmpty()) {
      arcs.addFirst(arcs.isEmpty() ? core : Styles.styled(new Arc(), "slice"));
    }
    pie.setPrefSize(2 * radius, 2 * radius);
    place(core, PaintedDisc.CORE * radius);
    for (var i = 0; i < arcs.size() - 1; i++) {
      var arc = (Arc) arcs.get(i);
      arc.setVisible(i < slices.size());
      if (arc.isVisible()) {
        var slice = slices.get(i);
        place(arc, radius);
        arc.setStartAngle(90 - 360 * slice.to());
        arc.setLength(360 * (slice.to() - slice.from()));
        StateCell.colour(arc, slice.colour());
      }
    }
  }

  private void place(Arc arc, double arcRadius) {
    arc.setType(ArcType.ROUND);
    arc.setCenterX(radius);
    arc.setCenterY(radius);
    arc.setRadiusX(arcRadius);
    arc.setRadiusY(arcRadius);
  }

  /// Returns the font size at which the value fits on the disc, or 0 if it would be illegible.
  static double valueSize(CardModel model, CardMetrics metrics) {
    int length = Shade.discText(model).length();
    var size = metrics.em() * Math.min(1, (double) MOST_DIGITS / length);
    var hasRoom = metrics.fit() != CardFit.ROOMY && length < MOST_DIGITS;
    return size < CardMetrics.SMALLEST_VALUE ? 0 : hasRoom ? SHORT_VALUE * metrics.width() : size;
  }

  /// Creates the tooltip on first hover, because every tooltip allocates a window and a scene.
  private void installTooltip() {
    if (disc.getTooltip() != null) {
      return;
    }
    var tooltip = Tooltips.create();
    tooltip.textProperty().bind(disc.accessibleTextProperty());
    tooltip.setShowDelay(TOOLTIP_DELAY);
    disc.setTooltip(tooltip);
  }
}
