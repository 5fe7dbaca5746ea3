package hearsay.journal.analysis;

/// What the space–time diagram writes beside every event.
public enum EventLabels {
  NONE,
  /// The value or cart that the node shows after the event.
  STATE,
  LAMPORT,
  VECTOR,
  /// An empty box for a student's answer, large enough for a vector.
  BOXES
}
