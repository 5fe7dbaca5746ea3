package hearsay.ui.graph.discovery;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.command.OperationCommands;
import hearsay.ui.model.setup.DiscoveryControl;
import java.util.Locale;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The card of the discovery server. Clicking the card stops or starts the server.
final class ServerCard extends Button {
  private static final Texts TEXTS = Texts.of(ServerCard.class);

  private final VBox icon = Styles.styled(new VBox(drawer(), drawer()), "server-icon");
  private final Label title = Styles.styled(new Label(), "server-title");
  private final Label state = Styles.styled(new Label(), "server-state");
  private final Label address = Styles.styled(new Label(), "server-plain");
  private final Label registered = Styles.styled(new Label(), "server-plain");
  private boolean isUpright;
  private @Nullable ServerModel shown;
  private @Nullable Locale locale;

  ServerCard(DiscoveryControl discovery, OperationCommands operations) {
    setId("discovery-server");
    getStyleClass().setAll("server");
    setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
    setManaged(false);
    setMinSize(0, 0);
    Styles.keepAsBitmapInWindow(this);
    state.setId("discovery-state");
    registered.setId("discovery-registered");
    icon.setAlignment(Pos.CENTER);
    title.setMinWidth(USE_PREF_SIZE);
    state.setMinWidth(USE_PREF_SIZE);
    registered.setMinWidth(USE_PREF_SIZE);
    setGraphic(arranged(false));
    setOnAction(any -> toggle(discovery));
    // Keep mouse events from the knife and the links underneath.
    addEventHandler(MouseEvent.ANY, MouseEvent::consume);
    addEventFilter(
        KeyEvent.KEY_PRESSED,
        event -> {
          if (event.getCode() == KeyCode.ENTER && operations.armed().isEmpty()) {
            fire();
            event.consume();
          }
        });
  }

  private static HBox drawer() {
    var lamp = Styles.styled(new Region(), "server-lamp");
    var slot = Styles.styled(new Region(), "server-slot");
    var drawer = Styles.styled(new HBox(lamp, slot), "server-unit");
    drawer.setAlignment(Pos.CENTER_LEFT);
    drawer.setMaxWidth(USE_PREF_SIZE);
    return drawer;
  }

  private void toggle(DiscoveryControl discovery) {
    if (shown != null && shown.state() != ServerModel.State.EXTERNAL) {
      discovery.toggleDiscovery();
    }
  }

  private Pane arranged(boolean upright) {
    var lines =
        upright
            ? new VBox(line(icon, title), state, address, registered)
            : new VBox(line(title, state), line(address, registered));
    lines.getStyleClass().add("server-lines");
    lines.setAlignment(Pos.CENTER_LEFT);
    var face = upright ? lines : line(icon, lines);
    face.getStyleClass().add("server-face");
    return face;
  }

  private static HBox line(Node... parts) {
    var line = Styles.styled(new HBox(parts), "server-line");
    line.setAlignment(Pos.CENTER_LEFT);
    return line;
  }

  @Nullable ServerModel shown() {
    return shown;
  }

  void show(ServerModel next, boolean upright) {
    if (upright != isUpright) {
      isUpright = upright;
      setGraphic(arranged(upright));
    }
    var language = Language.current();
    if (next.equals(shown) && language.equals(locale)) {
      return;
    }
    shown = next;
    locale = language;
    title.setText(TEXTS.get("server"));
    state.setText(next.state().text());
    address.setText(next.address());
    registered.setText(next.registeredText());
    Styles.toggle(this, "stopped", next.isStopped());
    Styles.toggle(this, "external", next.state() == ServerModel.State.EXTERNAL);
    setAccessibleText(next.accessibleText());
  }
}
