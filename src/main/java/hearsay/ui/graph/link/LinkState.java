package hearsay.ui.graph.link;

/// The state of one direction of a link.
public enum LinkState {
  /// Messages can pass.
  OPEN,
  /// The link is cut and has no socket.
  SEVERED,
  /// One of the link's nodes has crashed or left.
  DOWN
}
