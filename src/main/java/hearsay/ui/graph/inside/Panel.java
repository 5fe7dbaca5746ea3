package hearsay.ui.graph.inside;

import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;

/// An immutable part of the *Inside* stage, which the window, pictures and pages all draw. Equal
/// panels look the same, so one can be part of a cache key.
public interface Panel {
  /// Draws the panel within `box`, as large as fits.
  default void paint(Surface surface, Box box, Palette palette) {
    paint(surface, box, palette, 0);
  }

  /// Draws the panel within `box`, and leaves out what would need too small a font.
  ///
  /// @param smallest the least font size, in pixels; 0 lets every text shrink to fit
  void paint(Surface surface, Box box, Palette palette, double smallest);

  /// Returns what the panel shows, in words for screen readers.
  String text();
}
