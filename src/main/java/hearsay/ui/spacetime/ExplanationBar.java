package hearsay.ui.spacetime;

import hearsay.ui.control.Visibility;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// Shows a [ClockExplanation] below the diagram. JavaFX thread only.
final class ExplanationBar extends VBox {
  private final Label headline = new Label();
  private final Label detail = new Label();

  ExplanationBar() {
    getStyleClass().add("diagram-explanation");
    headline.setId("clockHeadline");
    headline.getStyleClass().add("headline");
    detail.setId("clockDetail");
    detail.setWrapText(true);
    // A height that changed with the text would move the events away from the pointer.
    detail.setAlignment(Pos.TOP_LEFT);
    detail.minHeightProperty().bind(detail.fontProperty().map(font -> 2.6 * font.getSize()));
    detail.prefHeightProperty().bind(detail.minHeightProperty());
    setMinHeight(USE_PREF_SIZE);
    getChildren().addAll(headline, detail);
    Visibility.set(this, false);
  }

  /// Shows or hides the text. `size` is its font size in pixels.
  void show(Optional<ClockExplanation> explanation, double size) {
    setStyle("-fx-font-size: " + Math.round(size) + "px;");
    Visibility.set(this, explanation.isPresent());
    headline.setText(explanation.map(ClockExplanation::headline).orElse(""));
    detail.setText(explanation.map(ClockExplanation::detail).orElse(""));
  }
}
