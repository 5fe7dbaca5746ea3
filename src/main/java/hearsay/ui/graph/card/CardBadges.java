package hearsay.ui.graph.card;

import hearsay.journal.event.CartNames;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.style.Styles;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/// The badge on a card's top edge: its most urgent notice, or else how far it is behind. Both would
/// be wider than the card, and the striped frame shows that a card with a notice is behind.
final class CardBadges extends HBox {
  private final Label notice = Styles.styled(new Label(), "badge");
  private final Label behind = Styles.styled(new Label(), "behind-tag");

  CardBadges(String node) {
    getStyleClass().add("badges");
    setFillHeight(false);
    notice.setId("badge-" + node);
    behind.setId("behind-" + node);
    getChildren().addAll(notice, behind);
  }

  void show(CardModel model, CardSize size) {
    notice.setText(notice(model, size));
    // Small cards stand so close that a lasting badge would hit the request of the card above.
    behind.setText(size == CardSize.FULL && notice.getText().isEmpty() ? model.behindText() : "");
    Visibility.set(notice, !notice.getText().isEmpty());
    Visibility.set(behind, !behind.getText().isEmpty());
    setVisible(notice.isVisible() || behind.isVisible());
  }

  private static String notice(CardModel model, CardSize size) {
    if (size == CardSize.DOT) {
      var armed = model.armed();
      return armed == null ? model.content().bufferedText() : CartNames.operation(armed);
    }
    if (model.armed() != null) {
      return model.armedText();
    }
    var harm = model.harmText();
    return harm.isEmpty() && size == CardSize.FULL ? model.unconfirmedText() : harm;
  }
}
