package hearsay.engine.wal.format;

import java.nio.ByteBuffer;

/// A scanner that finds intact records in a damaged segment.
final class RecordSearch {
  private static final ByteBuffer ZEROS = ByteBuffer.allocate(4_096).asReadOnlyBuffer();

  /// Maximum bytes to checksum, as a multiple of the segment size. Without a limit, node names
  /// crafted to look like records could make the search take hours.
  private static final int CHECKSUM_BUDGET_TIMES = 16;

  /// The smallest unit that a disk writes.
  private static final int SECTOR_BYTES = 512;

  private final ByteBuffer bytes;
  private final RecordCursor cursor;
  private long checksumBudget;

  RecordSearch(ByteBuffer bytes, RecordCursor cursor) {
    this.bytes = bytes.slice(0, bytes.limit());
    this.cursor = cursor;
    this.checksumBudget = (long) CHECKSUM_BUDGET_TIMES * bytes.limit();
  }

  /// Moves the cursor to the first intact record whose sequence number is in the given inclusive
  /// range. The search starts at the aligned offset `from`. Returns the record's offset, or -1 if
  /// there is no such record.
  int next(int from, long minSequence, long maxSequence) {
    for (int at = from; at <= bytes.limit() - Layout.MIN_RECORD_BYTES; at += Layout.ALIGNMENT) {
      if (bytes.getLong(at) != 0 && isPlausible(at, minSequence, maxSequence) && isIntact()) {
        return at;
      }
    }
    return -1;
  }

  /// Whether the limit on checksummed bytes was reached, in which case records may have been
  /// missed.
  boolean isExhausted() {
    return checksumBudget < 0;
  }

  /// Returns the offset of the first non-zero 8-byte word at or after `from`, or -1.
  int nextNonZero(int from) {
    int at = from;
    // Skip the long preallocated tail in blocks.
    while (at <= bytes.limit() - ZEROS.limit() && bytes.slice(at, ZEROS.limit()).equals(ZEROS)) {
      at += ZEROS.limit();
    }
    for (; at <= bytes.limit() - Long.BYTES; at += Long.BYTES) {
      if (bytes.getLong(at) != 0) {
        return at;
      }
    }
    for (int last = at; last < bytes.limit(); last++) {
      if (bytes.get(last) != 0) {
        return at;
      }
    }
    return -1;
  }

  /// Whether any disk sector is all zeros, considering only its bytes between `from` and `to`.
  boolean hasZeroSector(int from, int to) {
    for (int start = from; start < to; start = (start / SECTOR_BYTES + 1) * SECTOR_BYTES) {
      int next = nextNonZero(start);
      if (next < 0 || next >= Math.min(to, (start / SECTOR_BYTES + 1) * SECTOR_BYTES)) {
        return true;
      }
    }
    return false;
  }

  /// Returns the offset after the last non-zero byte.
  int endOfContent() {
    int at = bytes.limit();
    while (at > 0 && bytes.get(at - 1) == 0) {
      at--;
    }
    return at;
  }

  private boolean isPlausible(int at, long minSequence, long maxSequence) {
    return cursor.frameAt(at) == RecordCursor.Problem.NONE
        && cursor.sequence() >= minSequence
        && cursor.sequence() <= maxSequence
        && cursor.type() >= Layout.PN_SNAPSHOT
        && cursor.type() <= Layout.VERSIONED_CHANGE;
  }

  private boolean isIntact() {
    if (checksumBudget < 0) {
      return false;
    }
    checksumBudget -= cursor.length();
    return cursor.hasValidChecksum();
  }
}
