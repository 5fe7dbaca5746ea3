package hearsay.ui.graph.model;

/// One cell of the state on a card: a PN-counter entry, or a segment of a progress bar.
///
/// @param figure for example "3", or "3−1" with a decrement
/// @param colour the index of a node colour, or [#EMPTY] or [#NEUTRAL]
/// @param updates the number of updates in an entry, which is its share of a stacked bar
/// @param isPointedAt whether a lesson points at the cell
public record CardCell(
    String label,
    String figure,
    int colour,
    double updates,
    boolean isChanged,
    boolean isUnconfirmed,
    boolean isPointedAt) {
  /// The colour of an entry without updates.
  public static final int EMPTY = -1;

  /// The colour of a number that belongs to no particular node.
  public static final int NEUTRAL = -2;
}
