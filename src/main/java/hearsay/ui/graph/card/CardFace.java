package hearsay.ui.graph.card;

import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import javafx.scene.Node;

/// The content of a [NodeCard] at one level of detail.
sealed interface CardFace
    permits FullFace, SmallFace, CartFace, DiscFace, CollapsedFace, EmptiedFace {
  Node node();

  void show(CardModel model, CardMetrics metrics);
}
