package hearsay.ui.shell.menu;

import java.util.function.Consumer;
import javafx.application.ConditionalFeature;
import javafx.application.Platform;
import javafx.collections.ListChangeListener;
import javafx.scene.control.ContextMenu;
import javafx.stage.Stage;
import javafx.stage.Window;

/// A helper that keeps menus from extending past the window's right edge. JavaFX keeps menus within
/// the screen but not within the window, so they could be cut off when a presenter screen-shares
/// only the window. JavaFX thread only.
public final class MenuPlacement {
  private MenuPlacement() {}

  /// Repositions each menu that the window opens and passes it to `onOpened`.
  public static void keepWithin(Stage stage, Consumer<ContextMenu> onOpened) {
    ListChangeListener<Window> opened =
        change -> {
          while (change.next()) {
            for (var window : change.getAddedSubList()) {
              if (window instanceof ContextMenu menu && isOwnedBy(stage, menu)) {
                onOpened.accept(menu);
                fillBehind(menu, stage);
                Platform.runLater(() -> moveInside(menu, stage)); // once its bounds are known
              }
            }
          }
        };
    stage
        .showingProperty()
        .subscribe(isShown -> {
          if (isShown) {
            Window.getWindows().addListener(opened);
          } else {
            Window.getWindows().removeListener(opened);
          }
        });
  }

  /// Prevents a white shadow area around menus on platforms without transparent windows.
  private static void fillBehind(ContextMenu menu, Stage stage) {
    if (!Platform.isSupported(ConditionalFeature.TRANSPARENT_WINDOW)) {
      menu.getScene().setFill(stage.getScene().getFill());
    }
  }

  private static boolean isOwnedBy(Stage stage, ContextMenu menu) {
    return menu.getOwnerWindow() instanceof ContextMenu parent
        ? isOwnedBy(stage, parent)
        : stage.equals(menu.getOwnerWindow());
  }

  /// Moves a menu inside the window. A submenu flips to the left of its parent to avoid covering
  /// it.
  private static void moveInside(ContextMenu menu, Stage stage) {
    var width = menu.getSkin().getNode().getLayoutBounds().getWidth();
    var last = stage.getX() + stage.getWidth() - width;
    if (menu.getAnchorX() > last) {
      var x =
          menu.getOwnerWindow() instanceof ContextMenu parent ? parent.getAnchorX() - width : last;
      menu.setAnchorX(Math.max(stage.getX(), x));
    }
  }
}
