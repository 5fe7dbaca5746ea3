package hearsay.ui.tour;

import hearsay.ui.export.picture.FxThread;
import hearsay.ui.graph.GraphView;
import hearsay.ui.shell.LabWindow;
import hearsay.ui.shell.action.ActionSearch;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javafx.event.Event;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListCell;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.robot.Robot;
import javafx.stage.PopupWindow;
import javafx.stage.Window;

/// A robot that operates the window with real mouse and key events, from the tour's own thread.
final class TourRobot {
  private final LabWindow window;
  private final Robot robot;

  TourRobot(LabWindow window) {
    this.window = window;
    robot = FxThread.get(Robot::new);
  }

  void click(String id) {
    moveTo(id);
    press(MouseButton.PRIMARY);
    resetMouse();
  }

  void hold(String id, BooleanSupplier shows) {
    moveTo(id);
    act(input -> input.mousePress(MouseButton.PRIMARY));
    FxThread.until(() -> "holding '" + id + "' down has an effect", shows);
    act(input -> input.mouseRelease(MouseButton.PRIMARY));
    resetMouse();
  }

  /// Moves a slider by clicking its track. `position` is a fraction of the track's length.
  void slide(String id, double position) {
    var target =
        FxThread.get(() -> {
          var node = node(id);
          var thumb = node.lookup(".thumb").getLayoutBounds().getWidth();
          var length = node.getLayoutBounds().getWidth() - thumb;
          return node.localToScreen(
              thumb / 2 + position * length, node.getLayoutBounds().getHeight() / 2);
        });
    press(target);
    resetMouse();
  }

  /// Clicks a control at a horizontal position given as a fraction of the control's width.
  void clickAt(String id, double fraction) {
    var target =
        FxThread.get(() -> {
          var bounds = node(id).getLayoutBounds();
          return node(id).localToScreen(fraction * bounds.getWidth(), bounds.getHeight() / 2);
        });
    press(target);
    resetMouse();
  }

  void clickButton(String text) {
    clickFirst(
        "there is a button '" + text + "'",
        ".button",
        node -> node instanceof Button button && button.getText().equals(text));
  }

  void clickSelectedRow() {
    clickFirst(
        "a row is selected",
        ".list-cell",
        node -> node instanceof ListCell<?> cell && cell.isSelected() && !cell.isEmpty());
  }

  private void clickFirst(String failure, String style, Predicate<Node> matches) {
    pressWhenFound(failure, () -> find(style, matches));
    resetMouse();
  }

  private void pressWhenFound(String failure, Supplier<Optional<Node>> lookup) {
    FxThread.until(() -> failure, () -> lookup.get().isPresent());
    FxThread.nextPulses();
    press(FxThread.get(() -> center(lookup.get().orElseThrow())));
  }

  private Optional<Node> find(String style, Predicate<Node> matches) {
    return window.stage().getScene().getRoot().lookupAll(style).stream()
        .filter(matches)
        .filter(node -> node.isVisible() && !node.isDisabled())
        .findFirst();
  }

  /// Opens a menu and clicks the given items in order.
  void choose(String menuId, String... texts) {
    moveTo(menuId);
    press(MouseButton.PRIMARY);
    for (var text : texts) {
      chooseItem(text);
    }
    resetMouse();
  }

  /// Runs the best match of a search, for a command that no menu shows.
  void search(String query) {
    FxThread.run(() -> new ActionSearch(window.actions()).find(query).getFirst().action().run());
  }

  /// Opens a node's context menu and clicks the given items in order. The menu is opened with a
  /// synthetic event, because the mouse gesture that opens it varies by platform and is unavailable
  /// on the headless platform.
  void chooseFromCard(String node, String... texts) {
    var id = "node-" + node;
    moveTo(id);
    FxThread.run(() -> {
      var at = center(node(id));
      var type = ContextMenuEvent.CONTEXT_MENU_REQUESTED;
      var request = new ContextMenuEvent(type, 0, 0, at.getX(), at.getY(), false, null);
      Event.fireEvent(node(id), request);
    });
    for (var text : texts) {
      chooseItem(text);
    }
    resetMouse();
  }

  private void chooseItem(String text) {
    pressWhenFound("there is a menu item '" + text + "'", () -> item(text));
  }

  private static Optional<Node> item(String text) {
    return Window.getWindows().stream()
        .filter(PopupWindow.class::isInstance)
        .flatMap(popup -> popup.getScene().getRoot().lookupAll(".menu-item .label").stream())
        .filter(node -> node instanceof Labeled label && text.equals(label.getText()))
        .findFirst();
  }

  private static Point2D center(Node node) {
    var bounds = node.localToScreen(node.getBoundsInLocal());
    return new Point2D(bounds.getCenterX(), bounds.getCenterY());
  }

  void type(KeyCode key) {
    act(input -> input.keyPress(key));
    act(input -> input.keyRelease(key));
    FxThread.nextPulses();
  }

  void typeWithControl(KeyCode key) {
    act(input -> input.keyPress(KeyCode.CONTROL));
    type(key);
    act(input -> input.keyRelease(KeyCode.CONTROL));
  }

  void moveTo(String id) {
    FxThread.until(() -> "the control '" + id + "' can be clicked", () -> isReady(id));
    var target = FxThread.get(() -> center(node(id)));
    act(input -> input.mouseMove(target));
    FxThread.nextPulses();
  }

  private void press(Point2D target) {
    act(input -> input.mouseMove(target));
    press(MouseButton.PRIMARY);
  }

  private void press(MouseButton button) {
    act(input -> input.mousePress(button));
    act(input -> input.mouseRelease(button));
  }

  /// Clicks an unused mouse button and moves the pointer away. Otherwise, the headless platform
  /// would leave the most recently clicked control in its pressed state.
  private void resetMouse() {
    press(MouseButton.FORWARD);
    act(input ->
        input.mouseMove(
            window.stage().getX() + 2, window.stage().getY() + window.stage().getHeight() - 2));
    FxThread.nextPulses();
  }

  private boolean isReady(String id) {
    var node = window.stage().getScene().lookup("#" + id);
    return node != null
        && node.isVisible()
        && !node.isDisabled()
        && node.getBoundsInLocal().getWidth() > 0
        // A click would miss a card that is sliding to or from an island.
        && !(node.getScene().lookup("#graph") instanceof GraphView graph
            && graph.isVisible()
            && graph.areCardsMoving());
  }

  private Node node(String id) {
    var node = window.stage().getScene().lookup("#" + id);
    if (node == null) {
      throw new FxThread.Failure("there is no control '" + id + "'");
    }
    return node;
  }

  private void act(Consumer<Robot> action) {
    FxThread.run(() -> action.accept(robot));
  }
}
