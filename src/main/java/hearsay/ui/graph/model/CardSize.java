package hearsay.ui.graph.model;

/// The level of detail of a node card. Larger clusters show less detail.
public enum CardSize {
  FULL,
  /// A card with name, value and buttons on one line, above the entries.
  SMALL,
  /// A square card without entries, which sheds its version, name and value as it shrinks.
  TINY
}
