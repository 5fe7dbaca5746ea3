package hearsay.ui.shell.keys;

import hearsay.ui.control.Visibility;
import hearsay.ui.shell.help.CommandPalette;
import hearsay.ui.shell.help.Overlays;
import java.util.Set;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/// A guard that moves the keyboard focus back to the graph. When a clicked button becomes disabled,
/// JavaFX focuses the next button. Without this guard, pressing Enter after clicking "Heal all"
/// could activate "Start over". It also keeps the keys away from whatever an overlay covers.
public record FocusGuard(Scene scene, Node graph, Overlays overlays) {

  public static void install(Scene scene, Node graph, Overlays overlays) {
    var home = new FocusGuard(scene, graph, overlays);
    scene.focusOwnerProperty().addListener((property, before, now) -> home.moved(before, now));
    // Use filters, because controls consume their mouse events.
    scene.addEventFilter(MouseEvent.MOUSE_CLICKED, home::clicked);
    scene.addEventFilter(KeyEvent.KEY_PRESSED, home::pressed);
    scene.addEventFilter(MenuButton.ON_HIDDEN, home::closed);
  }

  /// Focuses the graph when JavaFX moves the focus by itself, which happens at startup and when the
  /// focused control is disabled or hidden. A question lies above every overlay, and always keeps
  /// the focus.
  private void moved(@Nullable Node before, @Nullable Node now) {
    if (now != null
        && !isWithin(now, scene.lookup("#question"))
        && !keepInOverlay(now)
        && !managesOwnFocus(now)
        && (before == null || before.isDisabled() || !Visibility.isShowing(before))) {
      graph.requestFocus();
    }
  }

  /// Returns whether an overlay has the focus. The help sheet takes it back, and the Partition menu
  /// closes when it loses it.
  private boolean keepInOverlay(Node now) {
    if (CommandPalette.isOpen(scene)) {
      return true; // it lies above the others, and takes the focus back itself
    }
    if (overlays.helpShownProperty().get()) {
      if (!isWithin(now, scene.lookup(".help-veil"))) {
        scene.lookup(".help-veil #sheet").requestFocus();
      }
      return true;
    }
    var menu = overlays.partitionShownProperty();
    if (menu.get() && "partition".equals(now.getId())) {
      // The menu's own button would open it again on release.
      scene.lookup(".partition-panel .first").requestFocus();
    } else if (menu.get()) {
      menu.set(isWithin(now, scene.lookup(".partition-panel")));
    }
    return menu.get();
  }

  /// Moves the focus back to the graph after a button click. Buttons on node cards keep the focus,
  /// so that pressing Enter repeats their action.
  private void clicked(MouseEvent click) {
    if (scene.getFocusOwner() instanceof Button button
        && click.getTarget() instanceof Node target
        && isWithin(target, button)
        && !isWithin(button, graph)) {
      graph.requestFocus();
    }
  }

  /// Moves the focus back to the graph when a menu that was opened with the mouse closes.
  private void closed(Event hidden) {
    if (scene.getFocusOwner() instanceof MenuButton menu
        && menu.equals(hidden.getTarget())
        && !menu.isFocusVisible()
        && !managesOwnFocus(menu)) {
      graph.requestFocus();
    }
  }

  /// Ignores Enter on a button without a focus ring, because the user cannot see which button would
  /// be activated.
  private void pressed(KeyEvent key) {
    if (key.getCode() == KeyCode.ENTER
        && !key.isConsumed()
        && scene.getFocusOwner() instanceof ButtonBase button
        && !button.isFocusVisible()
        && !isWithin(button, graph)
        && !managesOwnFocus(button)) {
      graph.requestFocus();
      key.consume();
    }
  }

  /// Whether the node is in the lesson pane, practice or the side picker, which manage their own
  /// focus.
  private static boolean managesOwnFocus(Node node) {
    return isWithin(node, Set.of("lesson-pane", "practice", "side-picker"));
  }

  /// Whether the node or one of its ancestors has one of the style classes.
  static boolean isWithin(@Nullable Node node, Set<String> styleClasses) {
    return node != null
        && (node.getStyleClass().stream().anyMatch(styleClasses::contains)
            || isWithin(node.getParent(), styleClasses));
  }

  static boolean isWithin(@Nullable Node node, Node container) {
    return node != null && (node.equals(container) || isWithin(node.getParent(), container));
  }
}
