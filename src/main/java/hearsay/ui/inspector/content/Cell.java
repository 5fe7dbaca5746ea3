package hearsay.ui.inspector.content;

/// A cell of a table in the inspector.
///
/// @param style the cell's CSS style class
public record Cell(String text, String style) {
  public Cell(String text, Tone tone) {
    this(text, tone.style());
  }

  /// Creates a cell in a node's colour, if it has one.
  public static Cell ofNode(String text, int colour) {
    return colour < 0 ? of(text) : new Cell(text, "origin-" + colour);
  }

  public static Cell of(String text) {
    return new Cell(text, Tone.PLAIN);
  }

  public static Cell quiet(String text) {
    return new Cell(text, Tone.QUIET);
  }

  public static Cell strong(String text) {
    return new Cell(text, Tone.STRONG);
  }
}
