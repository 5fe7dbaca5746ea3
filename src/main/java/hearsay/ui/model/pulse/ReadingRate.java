package hearsay.ui.model.pulse;

/// A rate limit for reading the journal of a large cluster. Reads are expensive, because each one
/// makes the views iterate over all nodes and messages. The frames between reads only advance
/// animations. Application thread only.
final class ReadingRate {
  /// The node count below which the journal is read on every frame.
  private static final int MANY_NODES = 100;

  /// The time that each node adds to the interval between reads. For example, 1,000 nodes add 100
  /// ms.
  private static final long INTERVAL_NANOS_PER_NODE = 100_000;

  private long shownAtNanos;
  private boolean isShown = true;
  private long intervalNanos;

  /// Whether to read the journal in this frame; must be called once per frame. The interval between
  /// reads starts one frame after a read, so that a slow redraw still leaves time for animation.
  boolean isDue(long realNanos) {
    if (!isShown) {
      isShown = true;
      shownAtNanos = realNanos;
    }
    return intervalNanos == 0 || realNanos - shownAtNanos >= intervalNanos;
  }

  void onRead(int nodes) {
    isShown = false;
    intervalNanos = nodes < MANY_NODES ? 0 : INTERVAL_NANOS_PER_NODE * nodes;
  }

  boolean isThrottled() {
    return intervalNanos > 0;
  }

  void makeDue() {
    intervalNanos = 0;
  }
}
