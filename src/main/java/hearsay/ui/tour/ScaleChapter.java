package hearsay.ui.tour;

import hearsay.base.text.Texts;
import hearsay.ui.export.picture.FxThread;
import hearsay.ui.shell.LabWindow;
import java.util.Optional;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.RadioButton;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;

/// The tour chapter on the scale lab: gossip among thousands of simulated nodes, and mass failure.
record ScaleChapter(TourDriver driver) {
  private static final String START = "#scaleStart";

  /// The index of the 10,000-node entry in the cluster size menu.
  private static final int SIZE_OPTION = 1;

  void play() {
    driver.robot().type(KeyCode.X);
    var shell = Texts.of(LabWindow.class);
    driver.robot().choose("menu-cluster", shell.get("view.scale"));
    FxThread.until(() -> "the scale lab opens", () -> scene().isPresent());
    var scene = FxThread.get(() -> scene().orElseThrow());
    FxThread.run(
        () -> {
          ((ChoiceBox<?>) scene.lookup("#scaleEnd")).getSelectionModel().select(SIZE_OPTION);
          ((Button) scene.lookup(START)).fire();
        });
    FxThread.until(() -> "the scale simulation has finished", scene.lookup(START)::isVisible);
    driver.capture("33-scale-lab", scene);
    FxThread.run(
        () -> {
          ((RadioButton) scene.lookup("#scaleKill")).fire();
          ((Button) scene.lookup(START)).fire();
        });
    FxThread.until(
        () -> "the mass failure simulation has finished", scene.lookup(START)::isVisible);
    driver.capture("33-mass-failure", scene);
    FxThread.run(scene.getWindow()::hide);
    driver.robot().type(KeyCode.E);
  }

  private static Optional<Scene> scene() {
    return Window.getWindows().stream()
        .map(Window::getScene)
        .filter(scene -> scene.lookup(START) != null)
        .findFirst();
  }
}
