package hearsay.ui.draw;

import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javafx.geometry.Rectangle2D;
import javafx.scene.image.ImageView;
import javafx.scene.image.PixelBuffer;
import javafx.scene.image.PixelFormat;
import javafx.scene.image.WritableImage;
import org.jspecify.annotations.Nullable;

/// One on-screen tile of a [PixelSurface]. When an image changes, JavaFX redraws the whole image
/// and everything that overlaps it, so small tiles are faster than one large image. Empty tiles are
/// hidden, because transparent pixels take as long to draw as opaque ones.
final class PixelTile {
  /// The maximum side length, in physical pixels.
  private static final int SIZE = 128;

  private static final int[] EMPTY = new int[SIZE * SIZE];

  private final int left;
  private final int top;
  private final int width;
  private final int height;

  /// The displayed pixels, allocated on first use because many tiles stay empty.
  private int[] shown = {};

  private @Nullable PixelBuffer<IntBuffer> buffer;
  private final ImageView view = new ImageView();

  private PixelTile(int left, int top, int width, int height, double scale) {
    this.left = left;
    this.top = top;
    this.width = width;
    this.height = height;
    view.setX(left / scale);
    view.setY(top / scale);
    view.setFitWidth(width / scale);
    view.setFitHeight(height / scale);
    view.setSmooth(false);
    view.setManaged(false);
    view.setVisible(false);
  }

  static List<PixelTile> over(PixelSurface surface) {
    var tiles = new ArrayList<PixelTile>();
    for (var top = 0; top < surface.height(); top += SIZE) {
      for (var left = 0; left < surface.width(); left += SIZE) {
        tiles.add(
            new PixelTile(
                left,
                top,
                Math.min(SIZE, surface.width() - left),
                Math.min(SIZE, surface.height() - top),
                surface.scale()));
      }
    }
    return tiles;
  }

  ImageView view() {
    return view;
  }

  /// Copies this tile's pixels from the surface and returns whether any changed.
  boolean show(PixelSurface surface) {
    var firstChanged = height;
    var lastChanged = -1;
    for (var row = 0; row < height; row++) {
      var from = (top + row) * surface.width() + left;
      var to = row * width;
      if (surface.dirtyRuns().isDirty(from, from + width) && !shows(row, surface.pixels(), from)) {
        if (buffer == null) {
          shown = new int[width * height];
          buffer =
              new PixelBuffer<>(
                  width, height, IntBuffer.wrap(shown), PixelFormat.getIntArgbPreInstance());
          view.setImage(new WritableImage(buffer));
        }
        System.arraycopy(surface.pixels(), from, shown, to, width);
        firstChanged = Math.min(firstChanged, row);
        lastChanged = row;
      }
    }
    var hasChanged = lastChanged >= 0;
    if (hasChanged && buffer != null) {
      // JavaFX uploads only the reported region.
      var rows = new Rectangle2D(0, firstChanged, width, lastChanged + 1 - firstChanged);
      buffer.updateBuffer(any -> rows);
      view.setVisible(!Arrays.equals(shown, 0, shown.length, EMPTY, 0, shown.length));
    }
    return hasChanged;
  }

  private boolean shows(int row, int[] pixels, int from) {
    return buffer == null
        ? Arrays.equals(pixels, from, from + width, EMPTY, 0, width)
        : Arrays.equals(pixels, from, from + width, shown, row * width, (row + 1) * width);
  }
}
