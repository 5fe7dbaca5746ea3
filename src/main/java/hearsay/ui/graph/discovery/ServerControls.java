package hearsay.ui.graph.discovery;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.DiscoverySnapshot;
import hearsay.ui.control.Clipboards;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.MenuItems;
import hearsay.ui.control.Tooltips;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.command.OperationCommands;
import hearsay.ui.model.setup.DiscoveryControl;
import java.util.List;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// What lies over the discovery server's panel: the button that stops or starts the server, the
/// panel's text for screen readers, and a menu that copies the address. JavaFX thread only.
public final class ServerControls {
  private static final Texts TEXTS = Texts.of(ServerControls.class);

  /// The font size of the button, as a fraction of its height.
  private static final double BUTTON_FONT = 0.62;

  private final Region list = new Region();
  private final Button button = new Button();
  private final BooleanProperty isStopped = new SimpleBooleanProperty();
  private @Nullable DiscoverySnapshot shown;

  public ServerControls(DiscoveryControl discovery, OperationCommands operations) {
    list.setId("discovery-list");
    list.setAccessibleRole(AccessibleRole.TEXT);
    list.setPickOnBounds(true);
    button.setId("discovery-server");
    button.getStyleClass().setAll("server-button");
    button.setOnAction(_ -> discovery.toggleDiscovery());
    LocalizedBindings.bind(
        button.textProperty(),
        () -> isStopped.get() ? TEXTS.get("server.start") : TEXTS.get("server.stop"),
        isStopped);
    LocalizedBindings.bind(button.accessibleTextProperty(), this::effect, isStopped);
    Tooltips.install(button, this::effect, isStopped);
    button.addEventFilter(
        KeyEvent.KEY_PRESSED,
        event -> {
          if (event.getCode() == KeyCode.ENTER && operations.armed().isEmpty()) {
            button.fire();
            event.consume();
          }
        });
    for (var node : nodes()) {
      node.setManaged(false);
      node.setVisible(false);
      node.setOnContextMenuRequested(this::showMenu);
    }
    // Keep its mouse events from the knife and the background.
    button.addEventHandler(MouseEvent.ANY, MouseEvent::consume);
  }

  public List<Region> nodes() {
    return List.of(list, button);
  }

  private String effect() {
    return isStopped.get() ? TEXTS.get("server.start.tip") : TEXTS.get("server.stop.tip");
  }

  /// Puts the controls over a panel.
  public void place(Box panel) {
    list.resizeRelocate(panel.x(), panel.y(), panel.width(), panel.height());
    var box = ServerPanel.button(panel);
    button.setStyle(Styles.fontSize(Math.floor(BUTTON_FONT * box.height())));
    button.resizeRelocate(box.x(), box.y(), box.width(), box.height());
  }

  /// Follows the server, which is null if none is shown. An external one has no button.
  public void show(@Nullable DiscoverySnapshot discovery, String text) {
    shown = discovery;
    list.setVisible(discovery != null);
    list.setAccessibleText(text);
    button.setVisible(discovery != null && discovery.isEmbedded());
    isStopped.set(discovery != null && !discovery.isRunning());
  }

  private void showMenu(ContextMenuEvent event) {
    if (shown != null) {
      var url = shown.url();
      new ContextMenu(MenuItems.item(TEXTS.get("server.copy", url), () -> Clipboards.copy(url)))
          .show(list.getScene().getWindow(), event.getScreenX(), event.getScreenY());
    }
    event.consume();
  }
}
