package hearsay.ui.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.function.DoubleBinaryOperator;
import org.junit.jupiter.api.Test;

/// Checks that the shortcuts for filled shapes paint what a test of every pixel would paint.
class CoverageTest {
  private static final int SIZE = 70;

  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  void filledBoxesCoverTheirShapeEvenAtTheEdgeOfTheSurface() {
    for (var i = 0; i < 300; i++) {
      double x = random.nextDouble(-10, SIZE + 10);
      double y = random.nextDouble(-10, SIZE + 10);
      double radius = random.nextDouble(0, 8);
      double innerX = random.nextDouble(0, 30);
      double innerY = random.nextDouble(0, 30);
      var surface = new PixelSurface(SIZE, SIZE, 1);

      surface.box(x, y, innerX + radius, innerY + radius, radius, 0, 0xFF000000);

      assertCovers(
          surface,
          (px, py) -> {
            var dx = Math.abs(px - x) - innerX;
            var dy = Math.abs(py - y) - innerY;
            return (dx > 0 && dy > 0 ? Math.hypot(dx, dy) : Math.max(dx, dy)) - radius;
          });
    }
  }

  @Test
  void arrowheadsCoverTheirShapeInEveryDirection() {
    for (var degrees = 0; degrees < 360; degrees += 7) {
      double ux = Math.cos(Math.toRadians(degrees));
      double uy = Math.sin(Math.toRadians(degrees));
      var surface = new PixelSurface(SIZE, SIZE, 1);

      surface.arrowhead(35.3, 34.6, 20 * ux, 20 * uy, 9, 0xFF000000);

      assertCovers(
          surface,
          (px, py) -> {
            var along = (px - 35.3) * ux + (py - 34.6) * uy;
            var across = Math.abs((px - 35.3) * uy - (py - 34.6) * ux);
            return Math.max(-along, (across * 20 + (along - 20) * 9) / Math.hypot(20, 9));
          });
    }
  }

  /// @param distance the signed distance of a point from the shape's edge
  private static void assertCovers(PixelSurface surface, DoubleBinaryOperator distance) {
    var largestError = 0.0;
    for (var index = 0; index < SIZE * SIZE; index++) {
      int row = index / SIZE;
      var coverage = Math.clamp(0.5 - distance.applyAsDouble(index % SIZE + 0.5, row + 0.5), 0, 1);
      var alpha = surface.pixels()[index] >>> 24;
      largestError = Math.max(largestError, Math.abs(alpha - 255 * coverage));
      if (alpha > 0 && !surface.dirtyRuns().isPainted(index)) {
        largestError = 255;
      }
    }
    assertThat(largestError).isLessThan(2);
  }
}
