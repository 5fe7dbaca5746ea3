package hearsay.ui.graph.model;

/// The level of detail of a node card. Larger clusters show less detail.
public enum CardSize {
  FULL,
  /// A card with name, identicon, value, a + button and, if it is large enough, a − button.
  SMALL,
  /// A disc that shows only the counter value or identicon. Clicking it opens a full card.
  DOT
}
