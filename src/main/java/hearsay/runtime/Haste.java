package hearsay.runtime;

/// Tells callers who ask again and again, without waiting for the answers, from all others. If such
/// a caller ran the node itself, it would pay a step for each operation, and none would ever find
/// company; left to another thread, a thousand are one step.
///
/// Any thread, without a lock: a count that is lost in a race only moves the decision a little.
final class Haste {
  /// Who asks so soon after the last call returned has done nothing else meanwhile.
  static final long GAP_NANOS = 10_000;

  /// So many calls in a row are served on the caller's thread.
  static final int FIRST_PATIENCE = 32;

  /// Who takes each answer at once looks hasty, too, and would only wait for the other thread. Each
  /// time that shows, twice as many calls are served before the next try, up to so many.
  static final int MAX_PATIENCE = 8_192;

  private int patience = FIRST_PATIENCE;
  private int calls;
  private long returnedNanos;

  /// A call begins. Returns whether it is to be left to another thread.
  boolean isHasty(long nowNanos) {
    if (nowNanos - returnedNanos > GAP_NANOS) {
      if (calls == patience + 1) {
        patience = Math.min(2 * patience, MAX_PATIENCE);
      } else if (calls > patience) {
        patience = FIRST_PATIENCE;
      }
      calls = 0;
    }
    calls = Math.min(calls + 1, 2 * MAX_PATIENCE);
    return calls > patience;
  }

  /// The call returns.
  void returned(long nowNanos) {
    returnedNanos = nowNanos;
  }
}
