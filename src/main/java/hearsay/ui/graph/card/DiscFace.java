package hearsay.ui.graph.card;

import hearsay.ui.control.Visibility;
import hearsay.ui.graph.legend.IdenticonView;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.model.CardTitles;
import hearsay.ui.graph.style.Styles;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

/// A node drawn as a clickable disc. Depending on its size, the disc shows the node's name and
/// value, only the value, or the state identicon. A crashed node shows a cross.
final class DiscFace implements CardFace {
  private static final int MOST_DIGITS = 3;

  private static final int NAME_CHARACTERS = CardTitles.MIN_WIDTH;

  /// The tooltip delay. It is short because a small disc shows its node's name only in the tooltip.
  private static final Duration TOOLTIP_DELAY = Duration.millis(150);

  private final Button disc = new Button();
  private final IdenticonView identicon = new IdenticonView();
  private final Label name = Styles.styled(new Label(), "disc-name");
  private final Label value = Styles.styled(new Label(), "disc-value");
  private final Region down = Styles.styled(new Region(), "down-sign");
  private final VBox labels;

  DiscFace(String node, Runnable open) {
    value.setId("value-" + node);
    labels = new VBox(name, value, down);
    labels.setAlignment(Pos.CENTER);
    disc.setId("open-" + node);
    disc.getStyleClass().setAll("disc");
    disc.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
    disc.setOnAction(
        any -> {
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
    var isReadable = isReadable(model, metrics);
    name.setText(model.shortTitle(NAME_CHARACTERS));
    value.setText(model.value());
    Visibility.set(name, metrics.fit() == CardFit.ROOMY);
    if (!isReadable) {
      identicon.show(model.identicon());
    }
    Visibility.set(value, !model.isDown());
    Visibility.set(down, model.isDown());
    var graphic = isReadable || model.isDown() ? labels : identicon;
    disc.setGraphic(graphic);
    disc.setAccessibleText(model.accessibleText());
  }

  static boolean isReadable(CardModel model, CardMetrics metrics) {
    return metrics.em() >= CardMetrics.SMALLEST_VALUE && model.value().length() <= MOST_DIGITS;
  }

  /// Creates the tooltip on first hover, because every tooltip allocates a window and a scene.
  private void installTooltip() {
    if (disc.getTooltip() != null) {
      return;
    }
    var tooltip = new Tooltip();
    tooltip.textProperty().bind(disc.accessibleTextProperty());
    tooltip.setShowDelay(TOOLTIP_DELAY);
    disc.setTooltip(tooltip);
  }
}
