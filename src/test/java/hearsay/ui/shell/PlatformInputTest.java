package hearsay.ui.shell;

import static hearsay.base.platform.OperatingSystem.MAC;
import static hearsay.base.platform.OperatingSystem.WINDOWS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.platform.OperatingSystem;
import hearsay.engine.crdt.Operation;
import java.util.List;
import java.util.Map;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.PickResult;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Sends the window the event sequences that JavaFX produces on macOS and Windows.
@Tag("long")
class PlatformInputTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void onlyThePlatformsShortcutKeysQueueUpdates() {
    tap(WINDOWS, KeyCode.DIGIT3, "ctrl alt");
    assertThat(queued()).as("AltGr").isEmpty();

    tap(MAC, KeyCode.DIGIT1, "ctrl");
    tap(MAC, KeyCode.DIGIT2, "meta");
    tap(MAC, KeyCode.DIGIT2, "meta");
    assertThat(queued()).as("auto-repeat").containsOnlyKeys("n1", "n2");

    tap(MAC, KeyCode.COMMAND, "meta");
    tap(MAC, KeyCode.DIGIT2, "meta");
    assertThat(queued()).as("a second press").containsOnlyKeys("n1");

    tap(WINDOWS, KeyCode.DIGIT3, "ctrl shift");
    assertThat(queued()).containsEntry("n3", Operation.of(-1));
  }

  @Test
  void macControlClickEitherQueuesAnUpdateOrOpensAMenu() {
    lab.until(() -> lab.values().stream().allMatch(value -> value == 0));
    lab.run(() -> controlClick(lab.node("#plus-n2"), centre("#plus-n2")));
    assertThat(queued()).containsOnlyKeys("n2");
    assertThat(menus()).isEmpty();

    lab.run(
        () -> controlClick(lab.node("#graph"), centre("#node-n1").midpoint(centre("#node-n2"))));
    var menus = menus();
    lab.run(() -> menus.forEach(Window::hide));
    assertThat(menus).hasSize(1);
    lab.robot().type(KeyCode.ENTER);
    lab.until(() -> lab.values().stream().allMatch(value -> value == 1));
    assertThat(lab.severed()).isEmpty();
  }

  @Test
  void holdingVShowsTheLiveView() {
    var timeline = lab.viewModel().timeline();
    lab.robot().type(KeyCode.E);
    lab.run(() -> timeline.seek(1));
    lab.until(() -> !timeline.isLive());
    lab.robot().press(KeyCode.V);
    lab.until(timeline::isLive);
    lab.robot().release(KeyCode.V);
    lab.until(() -> !timeline.isLive());
  }

  @Test
  void aDigitKeyThatTypesPlusZoomsIn() {
    var before = lab.onFx(() -> centre("#node-n1").distance(centre("#node-n2")));
    var plus =
        new KeyEvent(KeyEvent.KEY_PRESSED, "", "+", KeyCode.DIGIT4, true, false, false, false);
    lab.run(() -> lab.node("#graph").fireEvent(plus));
    lab.until(() -> centre("#node-n1").distance(centre("#node-n2")) > before * 1.2);
  }

  private Map<String, Operation> queued() {
    return lab.onFx(() -> Map.copyOf(lab.viewModel().operations().armed()));
  }

  private List<Window> menus() {
    return lab.onFx(
        () -> Window.getWindows().stream().filter(ContextMenu.class::isInstance).toList());
  }

  private void tap(OperatingSystem system, KeyCode code, String held) {
    for (var type : List.of(KeyEvent.KEY_PRESSED, KeyEvent.KEY_RELEASED)) {
      var event =
          new KeyEvent(
              type,
              "",
              code.getChar(),
              code,
              held.contains("shift"),
              held.contains("ctrl"),
              held.contains("alt"),
              held.contains("meta"));
      lab.run(() -> system.simulate(() -> Event.fireEvent(lab.node("#graph"), event)));
    }
  }

  private Point2D centre(String id) {
    var node = lab.node(id);
    var bounds = node.getLayoutBounds();
    return node.localToScene(bounds.getCenterX(), bounds.getCenterY());
  }

  private static void controlClick(Node node, Point2D at) {
    var pick = new PickResult(node, at.getX(), at.getY());
    // The headless platform fails to draw a menu whose shadow lies outside the screen.
    var onScreen = node.getScene().getRoot().localToScreen(at);
    node.fireEvent(mouse(MouseEvent.MOUSE_PRESSED, at, pick));
    node.fireEvent(
        new ContextMenuEvent(
            ContextMenuEvent.CONTEXT_MENU_REQUESTED,
            at.getX(),
            at.getY(),
            onScreen.getX(),
            onScreen.getY(),
            false,
            pick));
    node.fireEvent(mouse(MouseEvent.MOUSE_RELEASED, at, pick));
  }

  private static MouseEvent mouse(EventType<MouseEvent> type, Point2D at, PickResult pick) {
    var isPress = type == MouseEvent.MOUSE_PRESSED;
    return new MouseEvent(
        type,
        at.getX(),
        at.getY(),
        0,
        0,
        MouseButton.PRIMARY,
        1,
        false,
        true,
        false,
        false,
        isPress,
        false,
        false,
        false,
        isPress,
        true,
        pick);
  }
}
