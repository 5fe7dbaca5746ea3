package hearsay.ui.tour;

import hearsay.ui.export.picture.FxThread;
import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.WritableImage;
import javafx.scene.transform.Scale;

/// A grid of six consecutive screenshots that presents an animation as a still image.
record FilmStrip(Scene scene) {
  private static final int IMAGES = 6;
  private static final int COLUMNS = 3;
  private static final double SCALE = 0.5;
  private static final int GAP = 10;

  /// Captures the area below the toolbar every `stepNanos`, or less often on a busy machine.
  WritableImage take(long stepNanos) {
    var start = System.nanoTime();
    var images = new ArrayList<WritableImage>();
    FxThread.until(
        () -> "six screenshots have been taken",
        () -> {
          if (System.nanoTime() - start >= images.size() * stepNanos) {
            images.add(capture());
          }
          return images.size() == IMAGES;
        });
    return FxThread.get(() -> sideBySide(images));
  }

  private WritableImage capture() {
    var root = scene.getRoot();
    Node below = root.lookup("#middle");
    var shown = below.localToScene(below.getLayoutBounds());
    var parameters = new SnapshotParameters();
    parameters.setFill(scene.getFill());
    parameters.setTransform(new Scale(SCALE, SCALE));
    parameters.setViewport(
        new Rectangle2D(
            SCALE * shown.getMinX(),
            SCALE * shown.getMinY(),
            SCALE * shown.getWidth(),
            SCALE * shown.getHeight()));
    return root.snapshot(parameters, null);
  }

  private static WritableImage sideBySide(List<WritableImage> images) {
    var width = (int) images.getFirst().getWidth();
    var height = (int) images.getFirst().getHeight();
    var rows = IMAGES / COLUMNS;
    var strip =
        new WritableImage(COLUMNS * width + (COLUMNS - 1) * GAP, rows * height + (rows - 1) * GAP);
    for (var moment = 0; moment < IMAGES; moment++) {
      var x = moment % COLUMNS * (width + GAP);
      var y = moment / COLUMNS * (height + GAP);
      var pixels = images.get(moment).getPixelReader();
      strip.getPixelWriter().setPixels(x, y, width, height, pixels, 0, 0);
    }
    return strip;
  }
}
