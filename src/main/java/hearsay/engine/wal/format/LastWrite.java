package hearsay.engine.wal.format;

/// The content of an end marker: when and to which file it was written. A copy has a different
/// inode and a restored backup has a different ctime, so recovery can detect both.
///
/// @param millis the write time since the epoch, on the file system's clock
/// @param inode the inode number or, on Windows, a hash of the file's location
/// @param createdNanos the file's creation time since the epoch
/// @param isFinal whether no record can follow in this file
public record LastWrite(long millis, long inode, long createdNanos, boolean isFinal) {
  /// The allowed difference between `millis` and the file's ctime. The ctime's resolution can be as
  /// coarse as 10 ms. A write that takes more than half of this tolerance is repeated.
  public static final long TOLERANCE_MILLIS = 50;

  /// Whether this end marker was the last write to the file that the arguments describe. The ctime
  /// of a cleanly closed segment is ignored, since such a segment has no older version to restore.
  public boolean isLastIn(long otherInode, long otherCreatedNanos, long changedMillis) {
    boolean isLastChange = Math.abs(changedMillis - millis) <= TOLERANCE_MILLIS;
    return inode == otherInode && (isLastChange || (isFinal && createdNanos == otherCreatedNanos));
  }
}
