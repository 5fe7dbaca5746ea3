package hearsay.viz.shell;

import javafx.application.Platform;
import javafx.collections.ListChangeListener;
import javafx.scene.control.ContextMenu;
import javafx.stage.Stage;
import javafx.stage.Window;

/// Keeps menus from hanging out of the right edge of their window: the toolkit minds only that of
/// the screen, and a class may be shown the window alone. Application thread only.
final class MenuPlaces {
  private MenuPlaces() {}

  /// For as long as the window is shown.
  static void keepWithin(Stage stage) {
    ListChangeListener<Window> opened =
        change -> {
          while (change.next()) {
            for (var window : change.getAddedSubList()) {
              if (window instanceof ContextMenu menu && stage.equals(menu.getOwnerWindow())) {
                Platform.runLater(() -> moveIn(menu, stage)); // it has its size and place then
              }
            }
          }
        };
    stage
        .showingProperty()
        .subscribe(
            isShown -> {
              if (isShown) {
                Window.getWindows().addListener(opened);
              } else {
                Window.getWindows().removeListener(opened);
              }
            });
  }

  private static void moveIn(ContextMenu menu, Stage stage) {
    var width = menu.getSkin().getNode().getLayoutBounds().getWidth();
    var last = Math.max(stage.getX(), stage.getX() + stage.getWidth() - width);
    menu.setAnchorX(Math.min(menu.getAnchorX(), last));
  }
}
