package hearsay.ui.graph.card;

import hearsay.engine.crdt.ActorId;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;

/// The content of a [NodeCard] at one level of detail.
sealed interface CardFace
    permits FullFace, SmallFace, CartFace, TinyFace, CollapsedFace, EmptiedFace {
  Node node();

  void show(CardModel model, CardMetrics metrics);

  /// Returns what shows an entry or, if there is none, what stands for the whole state.
  default Node slot(@Nullable ActorId replica) {
    return node();
  }

  /// Shows the value on its way in from above, from 0 to 1.
  default void roll(double part) {}
}
