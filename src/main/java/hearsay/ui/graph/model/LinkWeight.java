package hearsay.ui.graph.model;

/// The emphasis with which a link is drawn.
public enum LinkWeight {
  /// A connected link outside the broadcast tree of a large cluster.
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
  /// A link of the selected node in a large cluster.
  SELECTED,
  /// A link that would carry the next update, previewed while a node's + button is hovered.
  NEXT
}
