package hearsay;

import java.util.stream.LongStream;

/// The seeds of tests that must hold for any seed. They are fixed unless `-DfirstSeed` is set, as
/// it is in the weekly workflow.
public final class Seeds {
  private Seeds() {}

  /// Returns `count` consecutive seeds, which begin at `-DfirstSeed`, or else at `usualFirst`.
  public static LongStream from(long usualFirst, long count) {
    long first = Long.getLong("firstSeed", usualFirst);
    return LongStream.range(first, first + count);
  }
}
