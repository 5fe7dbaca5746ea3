package hearsay.engine.node.peer;

/// The source of a peer's address. The constants are ordered from most to least trusted, and less
/// trusted peers are evicted first.
public enum Provenance {
  /// The address comes from command-line options or the cluster topology.
  CONFIGURED,
  /// The address is on the current discovery list.
  LISTED,
  /// The peer has left the discovery list, but is kept because it has sent a message.
  UNLISTED,
  /// The peer is self-announced: it is known only from a message's sender address, which can be
  /// spoofed.
  CLAIMED
}
