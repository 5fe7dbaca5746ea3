package hearsay.ui.inspector.content;

import hearsay.journal.description.Replicas;

/// A cell of a table in the inspector.
///
/// @param style the cell's CSS style class
public record Cell(String text, String style) {
  public Cell(String text, Tone tone) {
    this(text, tone.style());
  }

  /// Creates a cell in the colour that the graph uses for the named node.
  public static Cell ofNode(String text, String node) {
    return new Cell(text, "origin-" + Replicas.colour(node));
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
