package hearsay.engine.wal.format;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// A movable view of one record in a segment. Reusing the view avoids an allocation per record.
final class RecordCursor {
  enum Problem {
    NONE("is intact"),
    TOO_CLOSE_TO_THE_END("begins too close to the end of the file"),
    BAD_LENGTH("has an invalid length"),
    BAD_CHECKSUM("does not match its checksum");

    private final String text;

    Problem(String text) {
      this.text = text;
    }

    String text() {
      return text;
    }
  }

  private final CRC32C crc = new CRC32C();
  private final ByteBuffer bytes;
  private final int mask;
  private int at;
  private int bodyBytes;

  RecordCursor(ByteBuffer bytes, long segmentNumber) {
    this.bytes = bytes.slice(0, bytes.limit());
    this.mask = (int) segmentNumber;
  }

  /// Moves to `offset` and validates the record there. The cursor's accessors are reliable only for
  /// an intact record.
  Problem moveTo(int offset) {
    at = offset;
    var problem = frameAt(offset);
    return problem == Problem.NONE && !hasValidChecksum() ? Problem.BAD_CHECKSUM : problem;
  }

  /// Like [#moveTo], but skips the checksum and so takes constant time.
  Problem frameAt(int offset) {
    at = offset;
    int room = bytes.capacity() - offset;
    if (room < Layout.MIN_RECORD_BYTES) {
      return Problem.TOO_CLOSE_TO_THE_END;
    }
    bodyBytes = bytes.getInt(offset + Layout.LENGTH_AT);
    return bodyBytes <= 0 || Layout.aligned((long) Layout.BODY_AT + bodyBytes) > room
        ? Problem.BAD_LENGTH
        : Problem.NONE;
  }

  boolean hasValidChecksum() {
    bytes.limit(end()).position(at + Layout.LENGTH_AT);
    crc.reset();
    crc.update(bytes);
    bytes.limit(bytes.capacity());
    return ((int) crc.getValue() ^ mask) == bytes.getInt(at);
  }

  long sequence() {
    return bytes.getLong(at + Layout.SEQUENCE_AT);
  }

  byte type() {
    return bytes.get(at + Layout.TYPE_AT);
  }

  boolean isEnd(long nextSequence) {
    return type() == Layout.END && length() == Layout.END_BYTES && sequence() == nextSequence;
  }

  int bodyStart() {
    return at + Layout.BODY_AT;
  }

  int bodyEnd() {
    return at + Layout.BODY_AT + bodyBytes;
  }

  /// Returns the offset at which the next record begins.
  int end() {
    return at + length();
  }

  int length() {
    return (int) Layout.aligned((long) Layout.BODY_AT + bodyBytes);
  }
}
