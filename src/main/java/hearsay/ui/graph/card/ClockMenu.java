package hearsay.ui.graph.card;

import hearsay.base.text.Texts;
import hearsay.journal.description.CartText;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.model.command.NodeCommands;
import javafx.scene.control.Menu;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.ToggleGroup;

/// The submenu that sets a node's clock fast, slow or correct.
final class ClockMenu {
  private static final Texts CART = Texts.of(ClockMenu.class, "cart");

  private ClockMenu() {}

  static Menu of(NodeSnapshot node, NodeCommands nodes) {
    var menu = new Menu(CART.get("clock.menu", CartText.clockName(node.clockOffsetMillis())));
    var group = new ToggleGroup();
    for (long offsetMillis : NodeCommands.CLOCK_OFFSETS_MILLIS) {
      var item = new RadioMenuItem(CartText.clockName(offsetMillis));
      item.setToggleGroup(group);
      item.setSelected(offsetMillis == node.clockOffsetMillis());
      item.setOnAction(_ -> nodes.setClockOffset(node.name(), offsetMillis));
      menu.getItems().add(item);
    }
    return menu;
  }
}
