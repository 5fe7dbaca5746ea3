package hearsay.ui.graph.card;

import hearsay.base.text.Texts;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.style.Styles;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// A single card that represents several external nodes. It shows the number of nodes with a
/// caption, so that the number is not mistaken for a counter value.
final class CollapsedFace implements CardFace {
  private static final Texts TEXTS = Texts.of(CollapsedFace.class);

  private final Label count = Styles.styled(new Label(), "crowd-count");
  private final Label kind = Styles.styled(new Label(TEXTS.get("crowd")), "crowd-kind");
  private final VBox box = Styles.styled(new VBox(count, kind), "face", "crowd-face");

  CollapsedFace() {
    box.setAlignment(Pos.CENTER);
  }

  @Override
  public Node node() {
    return box;
  }

  @Override
  public void show(CardModel model, CardMetrics metrics) {
    var isNote = metrics.fit() == CardFit.TIGHT && metrics.size() == CardSize.SMALL;
    count.setText(isNote ? TEXTS.get("crowd.count", model.value()) : model.value());
    Visibility.set(kind, !isNote);
  }
}
