package hearsay.bench;

import hearsay.lab.LabSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Circle;
import javafx.stage.Stage;

/// What the toolkit alone takes: a window as large as the lab's with one button, and dots that
/// move. No node runs, and nothing else is drawn.
///
/// @param dots how many move at once
record BareWindowProbe(int dots) implements Probe {
  private static final double RADIUS = 6;

  /// Pixels that a dot goes in each second, about as over a link.
  private static final double WAY = 200;

  @Override
  public String name() {
    return "bare-window-" + dots;
  }

  @Override
  public void run(Effort effort, Marks marks) throws InterruptedException {
    var started = new CompletableFuture<Void>();
    Platform.startup(() -> started.complete(null));
    started.join();
    var scene = WindowProbe.onScreen(BareWindowProbe::open);
    var pictures = WindowProbe.onScreen(() -> new WindowProbe.Pictures(scene));
    var timer = WindowProbe.onScreen(() -> move(scene));
    pictures.await(2);
    marks.mark("shown");
    WindowProbe.rest(effort.equals(Effort.QUICK) ? effort.span() : WindowProbe.SETTLING);
    WindowProbe.watch("moving", pictures, marks, () -> WindowProbe.rest(effort.span()));
    Platform.runLater(timer::stop);
    Platform.exit();
  }

  private static Scene open() {
    var size = LabSettings.FIRST.start().size();
    var scene = new Scene(new Pane(new Button("+")), size.width(), size.height());
    var stage = new Stage();
    stage.setScene(scene);
    stage.show();
    return scene;
  }

  private AnimationTimer move(Scene scene) {
    var random = new SplittableRandom(1);
    List<Circle> circles = new ArrayList<>();
    for (var dot = 0; dot < dots; dot++) {
      var x = random.nextDouble(scene.getWidth() - WAY);
      circles.add(new Circle(x, random.nextDouble(scene.getHeight()), RADIUS));
    }
    ((Pane) scene.getRoot()).getChildren().addAll(circles);
    var timer =
        new AnimationTimer() {
          @Override
          public void handle(long nanos) {
            circles.forEach(circle -> circle.setTranslateX(WAY * (nanos / 1e9 % 1)));
          }
        };
    timer.start();
    return timer;
  }
}
