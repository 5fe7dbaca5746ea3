package hearsay.journal.spacetime;

/// What the space–time diagram writes beside every event.
public enum EventLabels {
  NONE,
  /// The value or cart that the node shows after the event.
  STATE,
  LAMPORT,
  VECTOR,
  /// How many updates the node has applied from each node. An arrow shows its message's vector.
  VERSION,
  /// The rows of the node's card, such as entries, siblings, dots or the buffer. A PN-counter's
  /// entries form a vector, which a manual message shows too.
  DETAIL,
  /// An empty box for a student's answer, large enough for a vector.
  BOXES;

  public boolean isClock() {
    return this == LAMPORT || this == VECTOR;
  }
}
