package hearsay.ui.tour;

import hearsay.base.text.Texts;
import hearsay.ui.export.picture.FxThread;
import hearsay.ui.shell.LabWindow;
import java.util.Optional;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.stage.Window;

/// The tour chapter on the scale lab: gossip among thousands of simulated nodes, and mass failure.
record ScaleChapter(TourDriver driver) {
  private static final String START = "#scaleStart";

  /// The index of the 10,000-node entry in the cluster size menu.
  private static final int SIZE_OPTION = 1;

  void play() {
    driver.showDetails(true);
    var shell = Texts.of(LabWindow.class);
    driver.robot().search(shell.get("view.scale"));
    FxThread.until(() -> "the scale lab opens", () -> scene().isPresent());
    var scene = FxThread.get(() -> scene().orElseThrow());
    FxThread.run(() -> {
      ((ChoiceBox<?>) scene.lookup("#scaleEnd")).getSelectionModel().select(SIZE_OPTION);
      ((Button) scene.lookup(START)).fire();
    });
    untilFinished("the scale simulation", scene);
    driver.capture("33-scale-lab", scene);
    FxThread.run(() -> {
      ((RadioButton) scene.lookup("#scaleKill")).fire();
      ((Button) scene.lookup(START)).fire();
    });
    untilFinished("the mass failure simulation", scene);
    driver.capture("33-mass-failure", scene);
    FxThread.run(scene.getWindow()::hide);
  }

  /// Waits for as long as a simulation makes progress, because its duration depends on the machine.
  private static void untilFinished(String simulation, Scene scene) {
    var start = FxThread.get(() -> scene.lookup(START));
    var progress = FxThread.get(() -> (Label) scene.lookup("#scaleProgress"));
    while (!FxThread.get(start::isVisible)) {
      var before = FxThread.get(progress::getText);
      FxThread.until(
          () -> simulation + " makes progress",
          () -> start.isVisible() || !progress.getText().equals(before));
    }
  }

  private static Optional<Scene> scene() {
    return Window.getWindows().stream()
        .map(Window::getScene)
        .filter(scene -> scene.lookup(START) != null)
        .findFirst();
  }
}
