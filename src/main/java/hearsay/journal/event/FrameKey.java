package hearsay.journal.event;

import org.jspecify.annotations.Nullable;

/// Names a frame in the journal (see the transport's frame id): connection, ordinal on it, copy (0,
/// or 1 and up for an injected duplicate).
public record FrameKey(long connection, long ordinal, int copy) {
  /// Written out for the reason that [hearsay.crdt.Tally#equals] names.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof FrameKey that
        && connection == that.connection
        && ordinal == that.ordinal
        && copy == that.copy;
  }

  @Override
  public int hashCode() {
    return 31 * (31 * Long.hashCode(connection) + Long.hashCode(ordinal)) + copy;
  }

  /// The frame itself, for a duplicate.
  public FrameKey original() {
    return copy == 0 ? this : new FrameKey(connection, ordinal, 0);
  }
}
