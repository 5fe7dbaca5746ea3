package hearsay.engine.crdt;

/// What a [DeliveryBuffer] did with one operation.
public record Handling(Outcome outcome, StampedOperation operation) {
  public enum Outcome {
    /// The operation was applied as it arrived.
    DELIVERED,
    /// The operation arrived too early, and waits in the buffer.
    BUFFERED,
    /// The operation left the buffer and was applied.
    RELEASED,
    /// The operation had already been delivered or buffered.
    DISCARDED,
    /// The operation arrived too early for a full buffer, and must be sent again.
    OVERFLOWED
  }

  /// Whether the node applied the operation, on arrival or from its buffer.
  public boolean isApplied() {
    return outcome == Outcome.DELIVERED || outcome == Outcome.RELEASED;
  }
}
