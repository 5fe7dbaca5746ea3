package hearsay.ui.graph.card;

import hearsay.base.text.Texts;
import hearsay.ui.control.Tooltips;
import hearsay.ui.graph.style.Styles;
import javafx.scene.control.Button;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.layout.Region;

/// The ⋮ button that opens a card's context menu. It is not a tab stop, because the Menu key opens
/// the same menu.
final class CardMenuButton extends Button {
  private static final Texts TEXTS = Texts.of(CardMenuButton.class);

  CardMenuButton(String node, String title) {
    setId("card-menu-" + node);
    getStyleClass().setAll("card-menu");
    setGraphic(Styles.styled(new Region(), "menu-sign"));
    setFocusTraversable(false);
    setAccessibleText(TEXTS.get("menu.open", title));
    Tooltips.install(this, () -> TEXTS.get("menu.open", title));
    setOnAction(_ -> {
      var at = localToScreen(0, getHeight());
      fireEvent(
          new ContextMenuEvent(
              ContextMenuEvent.CONTEXT_MENU_REQUESTED, 0, 0, at.getX(), at.getY(), false, null));
    });
  }
}
