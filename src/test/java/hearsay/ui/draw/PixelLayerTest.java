package hearsay.ui.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import javafx.geometry.Rectangle2D;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.PixelFormat;
import javafx.scene.paint.Color;
import javafx.scene.transform.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.util.WaitForAsyncUtils;

@ExtendWith(ApplicationExtension.class)
@Tag("long")
class PixelLayerTest {
  private static final int WIDTH = 404;
  private static final int HEIGHT = 276;

  /// Of 255: the toolkit rounds when it blends.
  private static final int ROUNDING = 2;

  @ParameterizedTest
  @ValueSource(doubles = {1, 1.25, 1.5, 2})
  void whateverWasShownBeforeThePictureIsThatOfAFreshSurface(double scale) {
    var layer = new PixelLayer();
    for (var picture = 0; picture < 40; picture++) {
      var seed = picture;
      var fresh = new PixelSurface(WIDTH, HEIGHT, scale);
      scribble(fresh, 100 + seed / 10);
      scribble(fresh, seed);
      var cover = 200 + seed / 7;
      scribble(fresh, cover);

      var shown =
          WaitForAsyncUtils.waitForAsyncFx(
              60_000,
              () -> {
                layer.fit(WIDTH, HEIGHT, scale);
                layer.drawBase(seed / 10, base -> scribble(base, 100 + seed / 10));
                if (cover % 4 == 0) {
                  layer.dropCover();
                } else if (seed % 7 == 0) {
                  layer.drawCover(above -> scribble(above, cover));
                }
                layer.draw(surface -> scribble(surface, seed));
                return pixels(layer, fresh);
              });

      assertThat(
              IntStream.range(0, shown.length)
                  .filter(i -> Math.abs((shown[i] >>> 24) - (fresh.pixels()[i] >>> 24)) > ROUNDING)
                  .count())
          .as("wrong pixels in picture %d", picture)
          .isZero();
    }
  }

  @Test
  void resizedLayerShowsNothingOfItsEarlierSizes() {
    var layer = new PixelLayer();
    for (int width : new int[] {WIDTH, 150, 333, 90, WIDTH + 50}) {
      var fresh = new PixelSurface(width, HEIGHT, 1);
      fresh.disc(width / 2.0, 100, 40, 0xFF000000);

      var shown =
          WaitForAsyncUtils.waitForAsyncFx(
              60_000,
              () -> {
                layer.fit(width, HEIGHT, 1);
                layer.drawCover(above -> above.disc(width / 2.0, 100, 40, 0xFF000000));
                layer.draw(_ -> {});
                var picture = pixels(layer, fresh);
                layer.drawBase(base -> scribble(base, 3));
                layer.draw(surface -> scribble(surface, 7));
                return picture;
              });

      assertThat(Arrays.mismatch(shown, fresh.pixels())).as("at width %d", width).isEqualTo(-1);
    }
  }

  /// Nothing for every fourth seed.
  private static void scribble(Surface surface, int seed) {
    var random = new Random(seed);
    for (var shape = 0; shape < seed % 4; shape++) {
      var x = random.nextInt(-10, WIDTH + 10);
      var y = random.nextInt(-10, HEIGHT + 10);
      surface.disc(x, y, random.nextDouble(30), random.nextInt());
      surface.line(x, y, random.nextInt(WIDTH), random.nextInt(HEIGHT), 2, random.nextInt());
    }
  }

  private static int[] pixels(PixelLayer layer, PixelSurface like) {
    var how = new SnapshotParameters();
    how.setFill(Color.TRANSPARENT);
    how.setTransform(new Scale(like.scale(), like.scale()));
    how.setViewport(new Rectangle2D(0, 0, like.width(), like.height()));
    var pixels = new int[like.pixels().length];
    layer
        .snapshot(how, null)
        .getPixelReader()
        .getPixels(
            0,
            0,
            like.width(),
            like.height(),
            PixelFormat.getIntArgbPreInstance(),
            pixels,
            0,
            like.width());
    return pixels;
  }
}
