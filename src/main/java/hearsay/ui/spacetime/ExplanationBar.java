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
  private double shownWidth;

  ExplanationBar() {
    getStyleClass().add("diagram-explanation");
    headline.setId("clockHeadline");
    headline.getStyleClass().add("headline");
    detail.setId("clockDetail");
    detail.setWrapText(true);
    detail.setAlignment(Pos.TOP_LEFT);
    setMinHeight(USE_PREF_SIZE);
    getChildren().addAll(headline, detail);
    Visibility.set(this, false);
  }

  /// Shows or hides the text. `size` is its font size in pixels.
  void show(Optional<ClockExplanation> explanation, double size) {
    var style = "-fx-font-size: " + Math.round(size) + "px;";
    // The text may make the bar taller, but a height that went back and forth with it would move
    // the events away from the pointer.
    var isSameRoom = isVisible() && style.equals(getStyle()) && getWidth() == shownWidth;
    detail.setMinHeight(Math.max(2.6 * size, isSameRoom ? detail.getHeight() : 0));
    shownWidth = getWidth();
    setStyle(style);
    Visibility.set(this, explanation.isPresent());
    headline.setText(explanation.map(ClockExplanation::headline).orElse(""));
    detail.setText(explanation.map(ClockExplanation::detail).orElse(""));
  }
}
