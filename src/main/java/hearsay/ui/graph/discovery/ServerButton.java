package hearsay.ui.graph.discovery;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.DiscoverySnapshot;
import hearsay.ui.control.Clipboards;
import hearsay.ui.control.MenuItems;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.link.GesturePane;
import hearsay.ui.model.command.OperationCommands;
import hearsay.ui.model.setup.DiscoveryControl;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/// The transparent control over the discovery server's panel. A click stops or starts the server,
/// and its menu copies the address for external nodes. JavaFX thread only.
public final class ServerButton extends Button {
  private static final Texts TEXTS = Texts.of(ServerButton.class);

  private final GesturePane gestures;
  private @Nullable DiscoverySnapshot shown;

  /// The mouse position while it is over the server; otherwise null.
  private @Nullable Point mouse;

  public ServerButton(
      DiscoveryControl discovery, OperationCommands operations, GesturePane gestures) {
    this.gestures = gestures;
    setId("discovery-server");
    getStyleClass().setAll("server");
    setManaged(false);
    setPickOnBounds(true);
    setOnAction(_ -> {
      leave(); // the tooltip would cover the result
      discovery.toggleDiscovery();
    });
    addEventHandler(MouseEvent.MOUSE_MOVED, this::hover);
    addEventHandler(MouseEvent.MOUSE_EXITED, _ -> leave());
    // Keep mouse events from the knife and the background.
    addEventHandler(MouseEvent.ANY, MouseEvent::consume);
    setOnContextMenuRequested(this::showMenu);
    addEventFilter(
        KeyEvent.KEY_PRESSED,
        event -> {
          if (event.getCode() == KeyCode.ENTER && operations.armed().isEmpty()) {
            fire();
            event.consume();
          }
        });
  }

  /// Follows the server. Without one, the button is hidden.
  public void show(@Nullable DiscoverySnapshot discovery, String text) {
    shown = discovery;
    setVisible(discovery != null);
    setAccessibleText(text);
    showTooltip();
  }

  private void hover(MouseEvent event) {
    var at = gestures.sceneToLocal(event.getSceneX(), event.getSceneY());
    mouse = new Point(at.getX(), at.getY());
    showTooltip();
  }

  private void showTooltip() {
    if (shown != null && mouse != null) {
      gestures.showTooltipOnly(ServerModel.of(shown).clickHint(), mouse);
    }
  }

  /// Hides the tooltip.
  public void leave() {
    if (mouse != null) {
      mouse = null;
      gestures.clear();
    }
  }

  private void showMenu(ContextMenuEvent event) {
    if (shown != null) {
      var url = shown.url();
      new ContextMenu(MenuItems.item(TEXTS.get("server.copy", url), () -> Clipboards.copy(url)))
          .show(getScene().getWindow(), event.getScreenX(), event.getScreenY());
    }
    event.consume();
  }
}
