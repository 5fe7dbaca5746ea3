package hearsay.engine.node;

/// A node's time without the periods in which it was stopped. Times are in nanoseconds.
final class StoppableTime {
  private boolean isStopped;
  private long stoppedAtNanos;
  private long skippedNanos;

  void setStopped(boolean stopped, long nowNanos) {
    stoppedAtNanos = at(nowNanos);
    skippedNanos = nowNanos - stoppedAtNanos;
    isStopped = stopped;
  }

  boolean isStopped() {
    return isStopped;
  }

  /// Returns this time at the node's time `nowNanos`.
  long at(long nowNanos) {
    return isStopped ? stoppedAtNanos : nowNanos - skippedNanos;
  }

  /// Returns the node's time at which this time is `dueNanos`. [Long#MAX_VALUE] means never.
  long whenAt(long dueNanos) {
    return isStopped || dueNanos == Long.MAX_VALUE ? Long.MAX_VALUE : dueNanos + skippedNanos;
  }
}
