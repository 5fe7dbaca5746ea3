package hearsay.ui.graph.card;

import hearsay.base.text.Texts;
import hearsay.journal.description.CartText;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.control.MenuItems;
import hearsay.ui.model.command.NodeCommands;
import javafx.scene.control.Menu;

/// The submenu that sets a node's clock fast, slow or correct.
final class ClockMenu {
  private static final Texts CART = Texts.of(ClockMenu.class, "cart");

  private ClockMenu() {}

  static Menu of(NodeSnapshot node, NodeCommands nodes) {
    return MenuItems.menu(
        CART.get("clock.menu", CartText.clockName(node.clockOffsetMillis())),
        MenuItems.choices(
            NodeCommands.CLOCK_OFFSETS_MILLIS,
            node.clockOffsetMillis(),
            CartText::clockName,
            offsetMillis -> nodes.setClockOffset(node.name(), offsetMillis)));
  }
}
