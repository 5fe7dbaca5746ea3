package hearsay.ui.shell.menu;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.CHART;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.shell.LabOnScreen;
import java.util.Optional;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.event.Event;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class ScaleWindowTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void whatWasCountedIsSaidInWordsAndIsThereAgainAfterEscapeClosedTheWindow() {
    var window = lab.onFx(this::newWindow);
    var first = open(window);
    lab.run(() -> {
      ((ChoiceBox<?>) first.lookup("#scaleEnd")).getSelectionModel().selectFirst();
      ((Button) first.lookup("#scaleStart")).fire();
    });
    lab.until(() -> words(first).matches(CHART.pattern("scale.holds", ANY, ANY) + ".*"));

    var escape =
        new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ESCAPE, false, false, false, false);
    lab.run(() -> Event.fireEvent(first.getFocusOwner(), escape));

    assertThat(lab.onFx(ScaleWindowTest::scene)).isEmpty();
    var second = open(window);
    assertThat(lab.onFx(() -> words(second))).isEqualTo(lab.onFx(() -> words(first)));
    lab.run(second.getWindow()::hide);
  }

  @Test
  void aProjectorsLettersShrinkToLeaveThePlotItsRoom() {
    var model = lab.viewModel();
    lab.run(() -> model.appearance().projectorProperty().set(true));
    var scene = open(lab.onFx(this::newWindow));

    lab.run(() -> scene.getWindow().setHeight(LabSettings.MIN_HEIGHT));

    var start = (Button) scene.lookup("#scaleStart");
    lab.until(() -> start.getFont().getSize() < 16 && start.getWidth() >= start.prefWidth(-1));
    lab.run(scene.getWindow()::hide);
  }

  private Scene open(ScaleWindow window) {
    lab.run(window::open);
    return lab.onFx(() -> scene().orElseThrow());
  }

  private static String words(Scene scene) {
    return ((Label) scene.lookup(".words")).getText();
  }

  private static Optional<Scene> scene() {
    return Window.getWindows().stream()
        .map(Window::getScene)
        .filter(scene -> scene.lookup("#scalePane") != null)
        .findFirst();
  }

  private ScaleWindow newWindow() {
    var model = lab.viewModel();
    return new ScaleWindow(
        model.pulses(),
        model.appearance(),
        model.recordings(),
        new FileMenu(
            model.recordings(),
            model.storyFiles(),
            model.lessons(),
            model.progressFiles(),
            model.presentation(),
            model.timeline(),
            model.appearance(),
            model.momentLinks(),
            new SimpleBooleanProperty(true)),
        lab.stage());
  }
}
