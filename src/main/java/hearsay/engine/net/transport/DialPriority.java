package hearsay.engine.net.transport;

/// The priority of a connection attempt, which depends on how trustworthy the address is. The
/// constants are declared from highest to lowest priority.
enum DialPriority {
  /// The address is in the node's configuration.
  CONFIGURED,
  /// An earlier attempt to connect to the address succeeded.
  REACHED,
  /// The address came from discovery, where anyone can register.
  LISTED,
  /// The address has only appeared as the sender of a frame.
  CLAIMED
}
