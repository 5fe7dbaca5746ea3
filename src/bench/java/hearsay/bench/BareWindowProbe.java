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
    var pictures = WindowProbe.onScreen(() -> new Dots(dots).show());
    pictures.await(2);
    marks.mark("shown");
    WindowProbe.rest(effort.equals(Effort.QUICK) ? effort.span() : WindowProbe.SETTLING);
    WindowProbe.watch("moving", pictures, marks, () -> WindowProbe.rest(effort.span()));
    Platform.exit();
  }

  /// A class of its own: probes are listed also in processes that have no toolkit.
  private static final class Dots extends AnimationTimer {
    private final List<Circle> circles = new ArrayList<>();
    private final Scene scene;

    Dots(int count) {
      var size = LabSettings.FIRST.start().size();
      var random = new SplittableRandom(1);
      for (var dot = 0; dot < count; dot++) {
        var x = random.nextDouble(size.width() - WAY);
        circles.add(new Circle(x, random.nextDouble(size.height()), RADIUS));
      }
      var root = new Pane(new Button("+"));
      root.getChildren().addAll(circles);
      scene = new Scene(root, size.width(), size.height());
    }

    /// @return what counts the pictures from now on
    WindowProbe.Pictures show() {
      var stage = new Stage();
      stage.setScene(scene);
      stage.show();
      start();
      return new WindowProbe.Pictures(scene);
    }

    @Override
    public void handle(long nanos) {
      circles.forEach(circle -> circle.setTranslateX(WAY * (nanos / 1e9 % 1)));
    }
  }
}
