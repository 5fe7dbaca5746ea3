package hearsay.rivals;

/// What the benchmark can measure.
enum Measurement {
  /// The time until a read on every other node returns an update.
  VISIBLE(10),
  /// The time until a majority write is confirmed.
  MAJORITY(5),
  /// The time of a linearizable read while no node writes.
  READ(3),
  /// The time of a linearizable read while every node makes one majority write after another.
  BUSY_READ(3),
  /// Start-up time, a burst of updates, traffic, memory and idle CPU.
  COST(3),
  /// The acknowledged updates that are missing after the writer is killed.
  LOSS(3);

  private final int maxNodes;

  Measurement(int maxNodes) {
    this.maxNodes = maxNodes;
  }

  boolean appliesTo(int nodes) {
    return nodes <= maxNodes;
  }

  boolean isLatency() {
    return this != COST && this != LOSS;
  }
}
