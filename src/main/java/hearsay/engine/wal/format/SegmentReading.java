package hearsay.engine.wal.format;

/// The result of replaying a segment.
///
/// @param records the number of records replayed, including the snapshot
/// @param end the offset after the last replayed record
public record SegmentReading(long records, long nextSequence, int end, Ending ending) {
  /// The reason why reading stopped.
  public sealed interface Ending {
    /// The segment has an end marker followed by zeros. All acknowledged records are present.
    record Clean(LastWrite last) implements Ending {}

    /// The end marker is followed by an incomplete, unacknowledged write whose length is `bytes`.
    record Torn(LastWrite last, int bytes) implements Ending {}

    /// The segment has no end marker, and its unreadable tail may have held acknowledged updates.
    record Open(int bytes, String what) implements Ending {}

    /// The snapshot is damaged, or a damaged record precedes intact ones, so the log needs a
    /// repair. `what` describes the damaged record, for example "has a valid checksum but invalid
    /// content".
    record Damaged(String what) implements Ending {}
  }
}
