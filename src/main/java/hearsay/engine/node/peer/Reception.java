package hearsay.engine.node.peer;

/// The effect of a message on its receiver.
public enum Reception {
  /// The message changed the receiver's state.
  CHANGED,
  /// The message contained no new updates.
  KNEW,
  /// The received state differs from the local state but was rejected, for example because its
  /// version is not higher (versioned counter) or the replica ID limit is reached (PN-counter).
  REFUSED,
  /// The message is for another rule, or its sender is not allowed as a peer.
  IGNORED,
  /// The message's operation arrived too early, and waits in the receiver's buffer.
  BUFFERED
}
