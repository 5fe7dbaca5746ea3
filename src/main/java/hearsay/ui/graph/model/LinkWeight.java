package hearsay.ui.graph.model;

/// The emphasis with which a link is drawn.
public enum LinkWeight {
  /// A cut link between two islands, for which their crack stands until the pointer is near.
  HIDDEN,
  /// An idle link of a large ring, line, star or grid, or one between two islands.
  FAINT,
  /// A link in gossip rounds, which is pale so that the calls stand out.
  BACKDROP,
  /// One of the few links in gossip rounds that a ring, a line or a star has. It is a broad band.
  BAND,
  /// A link on which updates are not pushed.
  LAZY,
  /// A link on which updates are pushed.
  EAGER,

  /// An edge of the highlighted broadcast tree.
  TREE,
  /// A link of the node under the pointer, or of the selected one, where other links recede.
  SELECTED,
  /// One of the few open links between parts of a crowd that are otherwise cut off from each other.
  BRIDGE,
  /// A link that would carry the next update, previewed while a node's + button is hovered.
  NEXT
}
