package hearsay.ui.graph.card;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Operation;
import hearsay.journal.event.CartNames;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.style.Ancestors;
import hearsay.ui.model.command.OperationCommands;
import java.util.function.Supplier;
import javafx.event.ActionEvent;
import javafx.scene.AccessibleAttribute;
import javafx.scene.control.Button;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/// The + or − button of a counter or an item. A click applies the update immediately. A Ctrl-click,
/// ⌘-click or long press queues the update instead.
final class OperationButton extends Button {
  private static final Texts TEXTS = Texts.of(OperationButton.class);
  private static final Texts CART = Texts.of(OperationButton.class, "cart");

  private final HoldRing ring = new HoldRing(this, this::armByHolding);
  private final OperationCommands operations;
  private final String node;
  private final Operation operation;
  private boolean isArming;
  private boolean wasHeld;

  private record Labels(String id, boolean isPlus, String name, Supplier<String> tip) {}

  OperationButton(OperationCommands operations, String node, String title, Operation operation) {
    this.operations = operations;
    this.node = node;
    this.operation = operation;
    var labels = labels(operation, title);
    var sign = new Region();
    sign.getStyleClass().addAll("sign", labels.isPlus() ? "plus-sign" : "minus-sign");
    var picture = new StackPane(sign, ring);
    Visibility.detachWhileHidden(picture.getChildren());
    ring.centerXProperty().bind(picture.widthProperty().divide(2));
    ring.centerYProperty().bind(picture.heightProperty().divide(2));
    setGraphic(picture);
    Tooltips.install(this, labels.tip());
    setId(labels.id() + "-" + node);
    getStyleClass().setAll("operation", labels.isPlus() ? "plus" : "minus");
    setAccessibleText(labels.name());
    setOnAction(this::operate);
    addEventFilter(MouseEvent.MOUSE_PRESSED, this::pressed);
    addEventFilter(MouseEvent.MOUSE_RELEASED, this::released);
    addEventFilter(ContextMenuEvent.CONTEXT_MENU_REQUESTED, this::menuRequested);
    addEventFilter(KeyEvent.KEY_PRESSED, this::keyPressed);
    if (operation instanceof Operation.Increment) {
      hoverProperty().addListener(any -> updatePreview());
      focusVisibleProperty().addListener(any -> updatePreview());
    }
  }

  private static Labels labels(Operation operation, String node) {
    return switch (operation) {
      case Operation.Increment _ ->
          new Labels("plus", true, TEXTS.get("plus", node), () -> TEXTS.get("plus.tip"));
      case Operation.Decrement _ ->
          new Labels("minus", false, TEXTS.get("minus", node), () -> TEXTS.get("minus.tip"));
      case Operation.Add(var item) ->
          new Labels(
              "add-" + item.keyword(),
              true,
              CART.get("add", CartNames.item(item), node),
              () -> CART.get("add.tip", CartNames.item(item)));
      case Operation.Remove(var item) ->
          new Labels(
              "remove-" + item.keyword(),
              false,
              CART.get("remove", CartNames.item(item), node),
              () -> CART.get("remove.tip", CartNames.item(item)));
    };
  }

  /// Describes the whole card to screen readers, because the arrow keys move the focus from button
  /// to button rather than to the card itself.
  @Override
  public @Nullable Object queryAccessibleAttribute(
      AccessibleAttribute attribute, Object... parameters) {
    var card = Ancestors.innermost(this, NodeCard.class).orElse(null);
    return attribute == AccessibleAttribute.HELP && card != null
        ? card.getAccessibleText() + ", " + card.queryAccessibleAttribute(attribute)
        : super.queryAccessibleAttribute(attribute, parameters);
  }

  private void updatePreview() {
    var considered = operations.hoveredNodeProperty();
    if (isHover() || isFocusVisible()) {
      considered.set(node);
    } else if (considered.get().equals(node)) {
      considered.set("");
    }
  }

  private void pressed(MouseEvent event) {
    var isPrimary = event.getButton() == MouseButton.PRIMARY;
    isArming = isPrimary && (event.isShortcutDown() || event.isControlDown());
    wasHeld = false;
    if (isPrimary && !isArming) {
      ring.fill();
    }
  }

  /// Queues an update on Ctrl-click, for which JavaFX fires no action event.
  private void released(MouseEvent event) {
    ring.empty();
    if (isArming && contains(event.getX(), event.getY())) {
      operations.arm(node, operation);
    }
    isArming = false;
  }

  /// Suppresses the context menu that macOS requests during a Control-click.
  private void menuRequested(ContextMenuEvent event) {
    if (isArming) {
      event.consume();
    }
  }

  private void armByHolding() {
    wasHeld = true;
    operations.arm(node, operation);
  }

  private void operate(ActionEvent event) {
    if (!wasHeld) {
      operations.operate(node, operation);
    }
    wasHeld = false;
    event.consume();
  }

  /// Fires the button when Enter is pressed, unless that key is needed to send queued updates.
  private void keyPressed(KeyEvent event) {
    if (event.getCode() == KeyCode.ENTER && operations.armed().isEmpty()) {
      fire();
      event.consume();
    }
  }
}
