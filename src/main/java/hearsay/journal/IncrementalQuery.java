package hearsay.journal;

/// A journal query that runs in bounded steps, so that it does not stall its caller and can follow
/// a growing journal. Not thread-safe.
public interface IncrementalQuery<T> {
  /// Reads up to the given number of entries, and returns whether the result changed.
  boolean advance(int maxEntries);

  /// Returns the immutable result so far.
  T result();
}
