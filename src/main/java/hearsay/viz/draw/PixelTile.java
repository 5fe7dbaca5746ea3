package hearsay.viz.draw;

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

/// A part of a painted surface, as it is on the screen: the toolkit draws a picture anew as a
/// whole, with all that lies behind and before it, so that a small one for each place costs less
/// than a large one. Empty pixels cost it as much as others, so empty margins are not shown.
final class PixelTile {
  /// Physical pixels of its longer side.
  private static final int SIZE = 128;

  /// Margins are left out in steps of so many pixels.
  private static final int STEP = 16;

  private static final int[] EMPTY = new int[SIZE];

  private final int left;
  private final int top;
  private final int width;
  private final int height;
  private final double scale;

  /// Has no pixels until there is something to show: many tiles stay empty for good.
  private int[] shown = {};

  /// For each row, a bit for the first step that is not empty and one for the last.
  private final int[] inked;

  private @Nullable PixelBuffer<IntBuffer> buffer;
  private final ImageView view = new ImageView();

  private PixelTile(int left, int top, int width, int height, double scale) {
    this.left = left;
    this.top = top;
    this.width = width;
    this.height = height;
    this.scale = scale;

    inked = new int[height];
    view.setSmooth(false);

    view.setManaged(false);
    view.setVisible(false);
  }

  /// Tiles for all of a surface, with nothing on them.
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

  /// Shows what the surface has here.
  ///
  /// @return whether that is something else than before
  boolean show(PixelSurface surface) {
    var firstOther = height;
    var lastOther = -1;
    for (var row = 0; row < height; row++) {
      var from = (top + row) * surface.width() + left;
      var to = row * width;
      if (surface.traces().reach(from, from + width) && !shows(row, surface.pixels(), from)) {
        if (buffer == null) {
          shown = new int[width * height];
          buffer =
              new PixelBuffer<>(
                  width, height, IntBuffer.wrap(shown), PixelFormat.getIntArgbPreInstance());
          view.setImage(new WritableImage(buffer));
        }
        System.arraycopy(surface.pixels(), from, shown, to, width);
        inked[row] = inked(to);
        firstOther = Math.min(firstOther, row);
        lastOther = row;
      }
    }
    var isOther = lastOther >= 0;
    if (isOther && buffer != null) {
      // The toolkit copies what it is told has changed.
      var rows = new Rectangle2D(0, firstOther, width, lastOther + 1 - firstOther);
      buffer.updateBuffer(any -> rows);
      crop();
    }
    return isOther;
  }

  private boolean shows(int row, int[] pixels, int from) {
    return inked[row] == 0
        ? Arrays.equals(pixels, from, from + width, EMPTY, 0, width)
        : Arrays.equals(pixels, from, from + width, shown, row * width, (row + 1) * width);
  }

  private int inked(int rowStart) {
    var first = Arrays.mismatch(shown, rowStart, rowStart + width, EMPTY, 0, width);
    if (first < 0) {
      return 0;
    }
    var last = width - 1;
    while (shown[rowStart + last] == 0) {
      last--;
    }
    return 1 << (first / STEP) | 1 << (last / STEP);
  }

  private void crop() {
    var columns = 0;
    var rows = 0;
    for (var row = 0; row < height; row++) {
      columns |= inked[row];
      rows |= inked[row] == 0 ? 0 : 1 << (row / STEP);
    }
    view.setVisible(rows != 0);
    if (rows == 0) {
      return;
    }
    var x = start(columns);
    var y = start(rows);
    var part =
        new Rectangle2D(x, y, Math.min(width, end(columns)) - x, Math.min(height, end(rows)) - y);
    if (!part.equals(view.getViewport())) {
      view.setViewport(part);
      view.setX((left + x) / scale);
      view.setY((top + y) / scale);
      view.setFitWidth(part.getWidth() / scale);
      view.setFitHeight(part.getHeight() / scale);
    }
  }

  private static int start(int steps) {
    return STEP * Integer.numberOfTrailingZeros(steps);
  }

  private static int end(int steps) {
    return STEP * (Integer.SIZE - Integer.numberOfLeadingZeros(steps));
  }
}
