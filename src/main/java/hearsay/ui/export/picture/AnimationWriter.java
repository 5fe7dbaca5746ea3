package hearsay.ui.export.picture;

import java.io.IOException;
import java.util.function.IntPredicate;

/// An encoder for a looping animation. Not thread-safe.
interface AnimationWriter extends AutoCloseable {
  /// Adds a frame. All frames must have the same size.
  ///
  /// @param argb opaque pixels, row by row
  /// @param centis the duration in hundredths of a second
  void add(int[] argb, int width, int height, int centis) throws IOException;

  /// Finishes the animation and returns the encoded file. No frames can be added afterwards.
  byte[] bytes() throws IOException;

  @Override
  void close() throws IOException;

  /// The rectangle in which a frame differs from the previous frame. It covers at least one pixel,
  /// because a frame cannot be empty.
  record ChangedArea(int x, int y, int width, int height) {
    /// @param differs whether the pixel at an index has changed
    static ChangedArea of(IntPredicate differs, int width, int height) {
      var left = width;
      var right = -1;
      var top = -1;
      var bottom = -1;
      for (var i = 0; i < width * height; i++) {
        if (differs.test(i)) {
          left = Math.min(left, i % width);
          right = Math.max(right, i % width);
          top = top < 0 ? i / width : top;
          bottom = i / width;
        }
      }
      return right < 0
          ? new ChangedArea(0, 0, 1, 1)
          : new ChangedArea(left, top, right - left + 1, bottom - top + 1);
    }
  }
}
