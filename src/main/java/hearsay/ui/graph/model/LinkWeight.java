package hearsay.ui.graph.model;

/// The emphasis with which a link is drawn.
public enum LinkWeight {
  /// An idle link of a large ring, line, star or grid, or one between two islands.
  FAINT,
  /// A link of a crowd that only the [Trail] draws.
  TRAIL,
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
  /// A link that would carry the next update, previewed while a node's + button is hovered.
  NEXT
}
