package hearsay.ui.graph.inside;

import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;

/// An immutable part of the *Inside* stage, which the window, pictures and pages all draw. Equal
/// panels look the same, so one can be part of a cache key.
public interface Panel {
  /// Draws the panel within `box`, as large as fits.
  void paint(Surface surface, Box box, Palette palette);

  /// Returns what the panel shows, in words for screen readers.
  String text();
}
