package hearsay.engine.wal.format;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.ActorInterner;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Decodes record bodies and applies them to a state. A valid checksum does not imply valid
/// content, so all lengths are checked. An invalid body is reported without throwing an exception.
final class BodyReader {
  private final ByteBuffer bytes;
  private final LoggedState state;
  private final byte[] name = new byte[ActorId.MAX_NAME_BYTES];
  private int at;
  private int end;

  BodyReader(ByteBuffer bytes, LoggedState state) {
    this.bytes = bytes.slice(0, bytes.limit());
    this.state = state;
  }

  boolean isSnapshot(RecordCursor record) {
    return record.type() == Layout.snapshotType(state.rule());
  }

  boolean isChange(RecordCursor record) {
    return record.type() == Layout.changeType(state.rule());
  }

  LastWrite lastWrite(RecordCursor end) {
    int from = end.bodyStart();
    return new LastWrite(
        bytes.getLong(from),
        bytes.getLong(from + Long.BYTES),
        bytes.getLong(from + 2 * Long.BYTES),
        bytes.get(from + 3 * Long.BYTES) != 0);
  }

  /// Replays a record. Returns false if it is invalid, in which case the state may be partly
  /// updated.
  boolean replay(RecordCursor record) {
    at = record.bodyStart();
    end = record.bodyEnd();
    if (isSnapshot(record)) {
      state.clear();
      if (bytes.get(at) == 0) {
        at++;
        return replayContent() && at == end;
      }
    } else if (!isChange(record)) {
      return false;
    }
    var own = actor();
    state.own(own);
    return own != null && replayContent() && at == end;
  }

  private boolean replayContent() {
    return switch (state.rule().type()) {
      case PN -> replayEntries();
      case VERSIONED -> replayVersioned();
      case CART, CUSTOM_COUNTER -> throw Feature.LOG.refused();
    };
  }

  private boolean replayEntries() {
    if (end - at < Integer.BYTES) {
      return false;
    }
    int count = bytes.getInt(at);
    at += Integer.BYTES;
    for (int i = 0; i < count; i++) {
      if (!replayEntry()) {
        return false;
      }
    }
    return count >= 0;
  }

  private boolean replayEntry() {
    var actor = actor();
    if (actor == null || end - at < 2 * Long.BYTES) {
      return false;
    }
    long increments = bytes.getLong(at);
    long decrements = bytes.getLong(at + Long.BYTES);
    at += 2 * Long.BYTES;
    if (!isTotal(increments) || !isTotal(decrements) || (increments | decrements) == 0) {
      return false;
    }
    state.put(actor, increments, decrements);
    return true;
  }

  private boolean replayVersioned() {
    if (end - at < Integer.BYTES + Long.BYTES) {
      return false;
    }
    state.put(new VersionedCounter(bytes.getInt(at), bytes.getLong(at + Integer.BYTES)));
    at += Integer.BYTES + Long.BYTES;
    return true;
  }

  private @Nullable ActorId actor() {
    if (at >= end) {
      return null;
    }
    int start = at + 1;
    int nameBytes = Byte.toUnsignedInt(bytes.get(at));
    if (nameBytes == 0 || end - start < nameBytes + Long.BYTES) {
      return null;
    }
    at = start + nameBytes + Long.BYTES;
    bytes.get(start, name, 0, nameBytes);
    return ActorInterner.decode(name, 0, nameBytes, bytes.getLong(start + nameBytes));
  }

  private static boolean isTotal(long value) {
    return value >= 0 && value <= Tally.MAX;
  }
}
