package hearsay.engine.crdt;

import static hearsay.base.contract.Contract.require;

/// One replica's total increments and decrements. Each total is in 0..[#MAX] and never decreases.
public record Tally(long increments, long decrements) {
  /// The maximum total. The sum of two totals still fits in an unsigned 64-bit number.
  public static final long MAX = 1L << 62;

  /// The maximum amount per user request. It stops a typo from permanently raising a total to
  /// `MAX`.
  public static final long MAX_PER_REQUEST = 1_000_000_000L;

  public static final Tally ZERO = new Tally(0, 0);

  public Tally {
    require(increments >= 0 && increments <= MAX, "increments must be in 0..2^62");
    require(decrements >= 0 && decrements <= MAX, "decrements must be in 0..2^62");
  }

  /// Merges two copies of one entry. Only one replica writes it, and its totals never decrease, so
  /// the larger number is the newer one.
  public Tally max(Tally other) {
    return new Tally(
        Math.max(increments, other.increments), Math.max(decrements, other.decrements));
  }

  /// Returns whether each total is greater than or equal to the corresponding total of `other`.
  public boolean covers(Tally other) {
    return increments >= other.increments && decrements >= other.decrements;
  }
}
