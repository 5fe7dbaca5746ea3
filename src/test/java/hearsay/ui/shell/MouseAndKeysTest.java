package hearsay.ui.shell;

import static hearsay.base.text.Wording.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Operation;
import hearsay.journal.event.Link;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.PickResult;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Where a key changes what the mouse does.
@Tag("long")
class MouseAndKeysTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void aClickWithCtrlArmsAndAnotherDisarms() {
    clickWithCtrl("#plus-n2");

    assertThat(lab.onFx(() -> lab.viewModel().operations().armed().get("n2")))
        .isEqualTo(Operation.of(1));

    clickWithCtrl("#plus-n2");
    assertThat(lab.onFx(() -> lab.viewModel().operations().armed().isEmpty())).isTrue();
  }

  @Test
  void enterAfterAClickWithCtrlFiresInsteadOfArmingAgain() {
    clickWithCtrl("#plus-n2");
    lab.until(() -> lab.text("#badge-n2").equals(GRAPH.text("armed", "+1")));

    lab.robot().type(KeyCode.ENTER);

    lab.until(() -> lab.values().stream().allMatch(value -> value == 1));
  }

  /// Its button is disabled then, and "Start over" comes next in the bar.
  @Test
  void enterDoesNothingBeforeAnybodyChoseAButton() {
    lab.robot().type(KeyCode.ENTER);

    assertThat(lab.viewModel().pace().pausedProperty().get()).isFalse();
  }

  @Test
  void arrowKeysLeadFromTheBarToACardAndFromCardToCard() {
    lab.run(() -> lab.node("#commands").requestFocus());

    lab.robot().type(KeyCode.RIGHT);
    lab.until(() -> lab.node("#plus-n1").isFocused());
    lab.robot().type(KeyCode.RIGHT);

    lab.until(() -> lab.node("#plus-n2").isFocused());
  }

  @Test
  void enterAfterHealingAllLinksChangesNothing() {
    lab.click("#plus-n2");
    lab.until(() -> lab.values().stream().allMatch(value -> value == 1));
    lab.click(lab.middle(new Link("n1", "n2")));
    lab.click("#healAll");
    lab.until(() -> lab.node("#healAll").isDisabled());
    lab.until(() -> !(lab.stage().getScene().getFocusOwner() instanceof Button));

    lab.robot().type(KeyCode.ENTER);
    lab.robot().type(KeyCode.DIGIT1);

    lab.until(() -> lab.values().stream().allMatch(value -> value == 2));
  }

  @Test
  void afterAClickInTheBarTheKeysAreForTheGraph() {
    lab.run(() -> {
      lab.node("#pause").requestFocus();
      Event.fireEvent(lab.node("#pause"), clicked());
    });

    assertThat(lab.onFx(() -> lab.stage().getScene().getFocusOwner().getId())).isEqualTo("graph");
  }

  /// The headless platform keeps this event back until the next button of the mouse is pressed.
  private static MouseEvent clicked() {
    return new MouseEvent(
        MouseEvent.MOUSE_CLICKED,
        0,
        0,
        0,
        0,
        MouseButton.PRIMARY,
        1,
        false,
        false,
        false,
        false,
        false,
        false,
        false,
        false,
        false,
        false,
        null);
  }

  @Test
  void anOpenMenuKeepsTheKeysForItself() {
    lab.robot().clickOn(lab.middle(new Link("n1", "n2")), MouseButton.SECONDARY);
    lab.until(MouseAndKeysTest::isMenuOpen);

    lab.robot().type(KeyCode.DIGIT1, KeyCode.E, KeyCode.P, KeyCode.SPACE);
    lab.run(() -> {});

    var appearance = lab.viewModel().appearance();
    assertThat(appearance.levelProperty().get()).isEqualTo(DetailLevel.LECTURE);
    assertThat(appearance.projectorProperty().get()).isFalse();
    assertThat(lab.now().isPaused()).isFalse();
    assertThat(lab.values()).containsOnly(0L);

    lab.robot().type(KeyCode.ESCAPE);
    lab.until(() -> !isMenuOpen());
    lab.robot().type(KeyCode.DIGIT1);
    lab.until(() -> lab.values().stream().allMatch(value -> value == 1));
  }

  @Test
  void menuOfAnIsolatedNodeOffersToHealItAndNoFurtherCut() {
    lab.run(() -> lab.viewModel().links().isolate("n2"));
    lab.until(() -> lab.severed().size() == 8);

    lab.robot().clickOn(lab.center("n2"), MouseButton.SECONDARY);
    lab.until(MouseAndKeysTest::isMenuOpen);

    assertThat(lab.onFx(MouseAndKeysTest::menuItems).stream().map(MenuItem::getText))
        .contains(GRAPH.text("menu.heal", "n2"))
        .doesNotContain(
            GRAPH.text("menu.isolate", "n2"),
            GRAPH.text("menu.mute", "n2"),
            GRAPH.text("menu.deafen", "n2"));
    lab.run(() ->
        menuItems().stream()
            .filter(item -> GRAPH.text("menu.heal", "n2").equals(item.getText()))
            .forEach(MenuItem::fire));
    lab.until(() -> lab.severed().isEmpty());
  }

  private static List<MenuItem> menuItems() {
    return Window.getWindows().stream()
        .filter(ContextMenu.class::isInstance)
        .flatMap(menu -> ((ContextMenu) menu).getItems().stream())
        .toList();
  }

  private static boolean isMenuOpen() {
    return Window.getWindows().stream().anyMatch(ContextMenu.class::isInstance);
  }

  @Test
  void escapePutsTheKnifeAwayWithoutACut() {
    var middle = lab.middle(new Link("n1", "n2"));
    var robot = lab.robot();
    robot.moveTo(middle.subtract(40, 40)).press(MouseButton.PRIMARY);
    robot.moveTo(middle).moveTo(middle.add(40, 40));
    lab.until(() -> lab.isShown("#graph-tip"));

    robot.type(KeyCode.ESCAPE);
    robot.release(MouseButton.PRIMARY);

    lab.until(() -> !lab.isShown("#graph-tip"));
    assertThat(lab.severed()).isEmpty();
  }

  /// The headless robot's mouse knows no keys, so the events are made here.
  private void clickWithCtrl(String id) {
    lab.until(() -> lab.values().stream().allMatch(value -> value == 0));
    lab.run(() -> {
      var button = lab.node(id);
      Event.fireEvent(button, withCtrl(MouseEvent.MOUSE_PRESSED, button));
      Event.fireEvent(button, withCtrl(MouseEvent.MOUSE_RELEASED, button));
    });
  }

  private static MouseEvent withCtrl(EventType<MouseEvent> type, Node button) {
    var bounds = button.getLayoutBounds();
    var inScene = button.localToScene(bounds.getCenterX(), bounds.getCenterY());
    var onScreen = button.localToScreen(bounds.getCenterX(), bounds.getCenterY());
    return new MouseEvent(
        type,
        inScene.getX(),
        inScene.getY(),
        onScreen.getX(),
        onScreen.getY(),
        MouseButton.PRIMARY,
        1,
        false,
        true,
        false,
        false,
        type == MouseEvent.MOUSE_PRESSED,
        false,
        false,
        false,
        false,
        true,
        new PickResult(button, inScene.getX(), inScene.getY()));
  }
}
