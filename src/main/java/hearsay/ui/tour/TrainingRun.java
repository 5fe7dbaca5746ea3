package hearsay.ui.tour;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.ui.export.picture.FxThread;
import hearsay.ui.model.LabOptions;
import hearsay.ui.shell.LabApplication;
import hearsay.ui.shell.LabWindow;
import java.io.IOException;
import java.util.List;
import javafx.scene.input.KeyCode;

/// A script of the actions that a user typically performs first. It runs during packaging to record
/// which classes to preload. The script checks nothing and needs a display or headless JavaFX.
public final class TrainingRun {
  private TrainingRun() {}

  /// Runs the training script until the window closes. May be called only once per process.
  public static void play() throws IOException {
    var executor = new SerialExecutor("hearsay-visitor");
    // A failure is harmless: classes that the script did not reach are loaded on demand.
    LabApplication.show(
        LabOptions.FRESH,
        window -> {
          var _ = executor.submit(() -> runScript(window));
        });
    executor.close();
  }

  private static LabWindow runScript(LabWindow window) {
    try {
      var robot = new TourRobot(window);
      robot.click("plus-n1");
      FxThread.until(
          () -> "the update lands", () -> !window.viewModel().landings().ended().isEmpty());
      robot.click("partition");
      robot.click("isolate-n2");
      robot.click("plus-n2");
      robot.click("healAll");
      robot.type(KeyCode.F1);
      robot.type(KeyCode.ESCAPE);
      robot.type(KeyCode.E);
      robot.click("node-n1");
      robot.type(KeyCode.PAGE_UP);
      robot.type(KeyCode.END);
      robot.type(KeyCode.E);
      for (var toggle : List.of(KeyCode.F2, KeyCode.F2, KeyCode.A, KeyCode.A)) {
        robot.type(toggle);
      }
      robot.typeWithControl(KeyCode.K);
      robot.type(KeyCode.N);
      robot.type(KeyCode.ESCAPE);
      robot.typeWithControl(KeyCode.E);
      robot.type(KeyCode.ESCAPE);
      robot.type(KeyCode.F5);
      robot.type(KeyCode.ESCAPE);
      return window;
    } finally {
      FxThread.run(window::close);
    }
  }
}
