package hearsay.ui.graph.legend;

import hearsay.base.text.Texts;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.model.CardHighlight;
import hearsay.ui.graph.model.Highlights;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// The legend that shows the colour of each hop count and explains how to clear the highlight.
public final class HighlightLegend extends HBox {
  private static final Texts TEXTS = Texts.of(HighlightLegend.class);

  private Highlights shown = Highlights.NONE;

  public HighlightLegend() {
    setId("light-legend");
    getStyleClass().add("light-legend");
    setAlignment(Pos.CENTER_LEFT);
    Visibility.set(this, false);
  }

  public void show(Highlights highlights) {
    if (highlights.legend().equals(shown.legend()) && highlights.hops() == shown.hops()) {
      return;
    }
    shown = highlights;
    var title = new Label(highlights.legend());
    title.getStyleClass().add("light-title");
    getChildren().setAll(title);
    for (var hop = 0; hop < highlights.hops(); hop++) {
      getChildren().add(sign(hop));
    }
    getChildren().add(new Label(TEXTS.get("lights_off")));
    Visibility.set(this, !highlights.legend().isEmpty());
  }

  private static Node sign(int hop) {
    var sign = new Region();
    sign.getStyleClass().addAll("hop-sign", "hop-" + hop);
    var isLast = hop == CardHighlight.LAST_HOP_COLOUR;
    return new Label(hop + (isLast ? "+" : ""), sign);
  }
}
