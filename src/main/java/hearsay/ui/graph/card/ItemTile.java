package hearsay.ui.graph.card;

import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.event.CartNames;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CartContent;
import hearsay.ui.graph.model.CartContent.Anomaly;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.command.OperationCommands;
import javafx.css.PseudoClass;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// One item on a cart's card: its picture if it is in the cart, its name, its dots, and the buttons
/// that add and remove it.
final class ItemTile extends Pane {
  private static final Texts CART = Texts.of(ItemTile.class, "cart");
  private static final PseudoClass IN_CART = PseudoClass.getPseudoClass("in-cart");
  private static final PseudoClass CHANGED = PseudoClass.getPseudoClass("changed");
  private static final PseudoClass MISSING = PseudoClass.getPseudoClass("missing");
  private static final PseudoClass ANOMALY = PseudoClass.getPseudoClass("anomaly");

  // Sizes in em.
  private static final double LINE = 0.92;
  private static final double MIN_PICTURE = 1.1;
  private static final double MAX_PICTURE = 2.6;
  private static final double MIN_STACKED_HEIGHT = 2;
  private static final double MAX_BUTTON = 1.35;
  private static final double INSET = 0.14;

  private record Look(
      CartContent.Slot slot, ShortNames names, double width, double height, double em) {}

  private final String title;
  private final OperationButton add;
  private final OperationButton remove;
  private final ReusedChildren<ItemPicture> pictures;
  private final ReusedChildren<FittedText> lines = new ReusedChildren<>(FittedText::new);
  private @Nullable Look shown;

  ItemTile(OperationCommands operations, String node, String title, Item item) {
    this.title = title;
    add = new OperationButton(operations, node, title, new Operation.Add(item));
    remove = new OperationButton(operations, node, title, new Operation.Remove(item));
    pictures = new ReusedChildren<>(() -> new ItemPicture(item));
    setId("item-" + item.keyword() + "-" + node);
    getStyleClass().add("item");
    getChildren().addAll(pictures, lines, add, remove);
    getChildren().forEach(child -> child.setManaged(false));
    setManaged(false);
  }

  void show(CartContent.Slot slot, ShortNames names, Box box, double em, boolean isReadOnly) {
    resizeRelocate(box.x(), box.y(), box.width(), box.height());
    if (remove.isFocused() && !slot.isInCart()) {
      add.requestFocus();
    }
    remove.setVisible(slot.isRemovable());
    add.setDisable(isReadOnly);
    remove.setDisable(isReadOnly);
    var look = new Look(slot, names, box.width(), box.height(), em);
    if (look.equals(shown)) {
      return;
    }
    shown = look;
    pseudoClassStateChanged(IN_CART, slot.isInCart());
    pseudoClassStateChanged(CHANGED, slot.isChanged());
    pseudoClassStateChanged(ANOMALY, slot.anomaly() != Anomaly.NONE);
    var missing = slot.missing();
    pseudoClassStateChanged(MISSING, missing != null);
    StateCell.colour(this, missing == null ? -1 : missing.colour());
    var name = CartNames.item(slot.item());
    add.setAccessibleText(CART.get(slot.isInCart() ? "add.again" : "add", name, title));
    var inset = Math.ceil(INSET * em);
    var isStacked = box.height() >= MIN_STACKED_HEIGHT * em;
    var size =
        Math.floor(isStacked ? Math.min(MAX_BUTTON * em, (box.height() - 2.5 * inset) / 2) : em);
    var left = box.width() - inset - size;
    var top = isStacked ? inset : Math.rint((box.height() - size) / 2);
    add.resizeRelocate(left, top, size, size);
    if (isStacked) {
      remove.resizeRelocate(left, box.height() - inset - size, size, size);
    } else if (slot.isRemovable()) {
      left -= size + 1;
      remove.resizeRelocate(left, top, size, size);
    }
    showContent(
        slot, names, new Box(inset, inset, left - 1.5 * inset, box.height() - 2 * inset), em);
  }

  /// Handles a click beside the buttons, which adds a missing item and removes a present one.
  void toggle() {
    if (add.isVisible()) {
      (remove.isVisible() ? remove : add).fire();
    }
  }

  /// Stacks the picture, the caption and the dots. If there is too little room, the caption goes
  /// first, and an ellipsis stands for dots that do not fit.
  private void showContent(CartContent.Slot slot, ShortNames names, Box box, double em) {
    var isPlain = slot.anomaly() == Anomaly.NONE;
    var hasPicture = slot.isInCart() || !isPlain;
    var line = LINE * em;
    var room = (int) Math.max(0, (box.height() - MIN_PICTURE * em) / line);
    var dots = slot.dots();
    var dotLines = Math.min(dots.size(), Math.max(1, room));
    var hasCaption = !hasPicture || room > dotLines;
    var textHeight = (dotLines + (hasCaption ? 1 : 0)) * line;
    var picture =
        hasPicture
            ? Math.min(Math.min(MAX_PICTURE * em, box.width()), box.height() - textHeight)
            : 0;
    var y = box.y() + (box.height() - picture - textHeight) / 2;
    for (var view : pictures.take(hasPicture ? 1 : 0)) {
      view.show(!slot.isInCart(), box.x() + (box.width() - picture) / 2, y, picture);
    }
    y += picture;
    var views = lines.take(dotLines + (hasCaption ? 1 : 0)).iterator();
    if (hasCaption) {
      var caption = isPlain ? CartNames.item(slot.item()) : slot.anomaly().text();
      showLine(views.next(), caption, hasPicture, new Box(box.x(), y, box.width(), line), null);
      y += line;
    }
    for (var i = 0; i < dotLines; i++) {
      var text =
          FittedText.fitting(dots.get(i).figure(), names, box.width() / line)
              + (i == dotLines - 1 && dots.size() > dotLines ? "…" : "");
      showLine(
          views.next(), text, true, new Box(box.x(), y + i * line, box.width(), line), dots.get(i));
    }
  }

  /// @param dot the dot whose colour the line has; null for the caption
  private static void showLine(
      FittedText line, String text, boolean isBold, Box box, @Nullable Cell dot) {
    var x = box.x() + Math.max(0, box.width() - box.height() * FittedText.ems(text, isBold)) / 2;
    line.show(text, isBold, x, box.center().y(), box.height(), box.width());
    StateCell.colour(line.face(), dot == null ? -1 : dot.colour());
    Styles.toggle(line.face(), "item-name", dot == null);
    Styles.toggle(line.face(), "item-dot", dot != null);
  }
}
