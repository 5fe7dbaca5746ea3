package hearsay.ui.spacetime;

import hearsay.base.text.Texts;
import hearsay.journal.RowOrder;
import hearsay.ui.control.MenuItems;
import hearsay.ui.model.selection.LineChoice;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/// The context menu and shortcuts that pin, move and hide a node's line.
record LineMenu(LineChoice lines, DiagramViewModel viewModel) {
  private static final Texts TEXTS = Texts.of(LineMenu.class);

  private static final KeyCombination UP =
      new KeyCodeCombination(KeyCode.UP, KeyCombination.ALT_DOWN);
  private static final KeyCombination DOWN =
      new KeyCodeCombination(KeyCode.DOWN, KeyCombination.ALT_DOWN);
  private static final KeyCombination PIN =
      new KeyCodeCombination(KeyCode.UP, KeyCombination.ALT_DOWN, KeyCombination.SHIFT_DOWN);
  private static final KeyCombination HIDE = new KeyCodeCombination(KeyCode.DELETE);

  ContextMenu of(String node) {
    var order = lines.order();
    var isPinned = order.pinned().contains(node);
    return new ContextMenu(
        item(TEXTS.get(isPinned ? "line.unpin" : "line.pin"), () -> pin(node), PIN),
        item(TEXTS.get("line.up"), () -> move(node, -1), UP),
        item(TEXTS.get("line.down"), () -> move(node, 1), DOWN),
        new SeparatorMenuItem(),
        item(TEXTS.get("line.hide", node), () -> hide(node), HIDE),
        MenuItems.item(
            TEXTS.get("line.only", node),
            () -> lines.change(order.only(viewModel.nodes(), viewModel.nodeAndPeers(node)))),
        new SeparatorMenuItem(),
        MenuItems.item(TEXTS.get("line.all"), () -> lines.change(order.showingAll())),
        MenuItems.item(TEXTS.get("line.first"), () -> lines.change(RowOrder.DEFAULT)));
  }

  private static MenuItem item(String text, Runnable action, KeyCombination key) {
    var item = MenuItems.item(text, action);
    item.setAccelerator(key);
    return item;
  }

  /// Runs the action whose shortcut matches the key event. Returns false if no shortcut matches.
  boolean handleKey(KeyEvent event, String node) {
    if (PIN.match(event)) {
      pin(node);
    } else if (UP.match(event)) {
      move(node, -1);
    } else if (DOWN.match(event)) {
      move(node, 1);
    } else if (HIDE.match(event)) {
      hide(node);
    } else {
      return false;
    }
    return true;
  }

  private void pin(String node) {
    var order = lines.order();
    lines.change(order.pinning(node, !order.pinned().contains(node)));
  }

  private void move(String node, int rows) {
    var order = lines.order();
    var nodes = viewModel.nodes();
    lines.change(order.moved(nodes, node, order.shown(nodes).indexOf(node) + rows));
  }

  private void hide(String node) {
    lines.change(lines.order().hiding(node));
  }
}
