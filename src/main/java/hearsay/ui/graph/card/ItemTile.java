package hearsay.ui.graph.card;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.journal.event.CartNames;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CartContent;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.command.OperationCommands;
import javafx.css.PseudoClass;
import javafx.scene.Group;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// One item on a cart's card: its name, its dots, and the buttons that add and remove it.
final class ItemTile extends Pane {
  private static final Texts CART = Texts.of(ItemTile.class, "cart");
  private static final PseudoClass IN_CART = PseudoClass.getPseudoClass("in-cart");
  private static final PseudoClass CHANGED = PseudoClass.getPseudoClass("changed");

  // Sizes in em.
  private static final double NAME_FONT = 1.25;
  private static final double NAME_LINE = 1.3;
  private static final double DOT_LINE = 1;
  private static final double MAX_BUTTON = 1.35;
  private static final double INSET = 0.14;

  private record Look(CartContent.Slot slot, double width, double height, double em) {}

  private final String node;
  private final OperationButton add;
  private final OperationButton remove;
  private final Group texts = new Group();
  private @Nullable Look shown;

  ItemTile(OperationCommands operations, String node, Item item) {
    this.node = node;
    add = new OperationButton(operations, node, new Operation.Add(item));
    remove = new OperationButton(operations, node, new Operation.Remove(item));
    setId("item-" + item.keyword() + "-" + node);
    getStyleClass().add("item");
    getChildren().addAll(texts, add, remove);
    getChildren().forEach(child -> child.setManaged(false));
    setManaged(false);
  }

  void show(CartContent.Slot slot, Box box, double em, boolean isRunning, boolean isPast) {
    resizeRelocate(box.x(), box.y(), box.width(), box.height());
    if (remove.isFocused() && !slot.isInCart()) {
      add.requestFocus();
    }
    add.setVisible(isRunning);
    remove.setVisible(isRunning && slot.isInCart());
    add.setDisable(isPast);
    remove.setDisable(isPast);
    var look = new Look(slot, box.width(), box.height(), em);
    if (look.equals(shown)) {
      return;
    }
    shown = look;
    pseudoClassStateChanged(IN_CART, slot.isInCart());
    pseudoClassStateChanged(CHANGED, slot.isChanged());
    var name = CartNames.item(slot.item());
    add.setAccessibleText(CART.get(slot.isInCart() ? "add.again" : "add", name, node));
    var inset = Math.ceil(INSET * em);
    var size = Math.floor(Math.min(MAX_BUTTON * em, (box.height() - 2.5 * inset) / 2));
    var left = box.width() - inset - size;
    add.resizeRelocate(left, inset, size, size);
    remove.resizeRelocate(left, box.height() - inset - size, size, size);
    showTexts(slot, name, 2 * inset, left - 2.5 * inset, em);
  }

  /// Handles a click beside the buttons. Only the + button adds an item again.
  void addIfAbsent() {
    if (add.isVisible() && !remove.isVisible()) {
      add.fire();
    }
  }

  /// Centres the name and the dots vertically. An ellipsis stands for dots that do not fit.
  private void showTexts(CartContent.Slot slot, String name, double x, double width, double em) {
    var dots = slot.dots();
    var room = (int) Math.max(1, (getHeight() / em - NAME_LINE) / DOT_LINE);
    var lines = Math.min(dots.size(), room);
    var top = (getHeight() - em * (NAME_LINE + lines * DOT_LINE)) / 2;
    var title =
        new FittedText(name, slot.isInCart(), x, top + em * NAME_LINE / 2, NAME_FONT * em, width);
    texts.getChildren().setAll(Styles.styled(title, "item-name"));
    for (var i = 0; i < lines; i++) {
      var more = i == lines - 1 && dots.size() > lines ? "…" : "";
      var middle = top + em * (NAME_LINE + (i + 0.5) * DOT_LINE);
      var dot = new FittedText(dots.get(i).text() + more, true, x, middle, DOT_LINE * em, width);
      StateCell.colour(dot, dots.get(i).colour());
      texts.getChildren().add(Styles.styled(dot, "item-dot"));
    }
  }
}
