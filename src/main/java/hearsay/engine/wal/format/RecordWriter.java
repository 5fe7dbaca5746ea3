package hearsay.engine.wal.format;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Encodes the log records that [SegmentReader] decodes. One buffer is reused, so each result is
/// valid only until the next call. Not thread-safe.
public final class RecordWriter {
  public static final int END_BYTES = Layout.END_BYTES;

  private static final int INITIAL_BYTES = 1_024;

  /// Buffer space for the largest counter entry plus a record's fixed fields.
  private static final int MAX_ENTRY_BYTES = 512;

  private final CRC32C crc = new CRC32C();
  private ByteBuffer out = ByteBuffer.allocate(INITIAL_BYTES);
  private long number;
  private long nextSequence;
  private int recordBytes;

  /// Encodes the snapshot that starts a segment. `own` is null if the node needs a new replica ID.
  public ByteBuffer snapshot(
      long segmentNumber, long sequence, @Nullable ActorId own, CounterState state) {
    return record(segmentNumber, sequence, Layout.snapshotType(state.rule()), own, state);
  }

  /// Encodes a change record. On replay, the entries in `changed` replace their earlier values.
  public ByteBuffer change(long segmentNumber, long sequence, ActorId own, CounterState changed) {
    return record(segmentNumber, sequence, Layout.changeType(changed.rule()), own, changed);
  }

  /// Returns the current record followed by an end marker, to be written in one call. The next
  /// record overwrites the marker.
  public ByteBuffer withEnd(LastWrite last) {
    out.clear().position(recordBytes);
    begin(nextSequence, Layout.END);
    out.putLong(last.millis()).putLong(last.inode()).putLong(last.createdNanos());
    out.put((byte) (last.isFinal() ? 1 : 0));
    finish(recordBytes);
    return out.flip();
  }

  /// Returns the size of the current record without the end marker.
  public int recordBytes() {
    return recordBytes;
  }

  private ByteBuffer record(
      long segmentNumber, long sequence, byte type, @Nullable ActorId own, CounterState state) {
    require(sequence >= 0, "sequences count up from 0");
    number = segmentNumber;
    nextSequence = sequence + 1;
    out.clear();
    begin(sequence, type);
    actor(own);
    switch (state) {
      case PnCounter entries -> entries(entries);
      case VersionedCounter whole -> out.putInt(whole.versionBits()).putLong(whole.counter());
      case CustomCounterState _ -> throw Feature.LOG.refused();
    }
    ensureCapacity();
    finish(0);
    recordBytes = out.position();
    return out.flip();
  }

  private void begin(long sequence, byte type) {
    out.putInt(0).putInt(0).putLong(sequence).put(type);
  }

  private void finish(int start) {
    out.putInt(start + Layout.LENGTH_AT, out.position() - start - Layout.BODY_AT);
    while (out.position() % Layout.ALIGNMENT != 0) {
      out.put((byte) 0);
    }
    crc.reset();
    crc.update(out.array(), start + Layout.LENGTH_AT, out.position() - start - Layout.LENGTH_AT);
    out.putInt(start, (int) crc.getValue() ^ (int) number);
  }

  private void entries(PnCounter entries) {
    out.putInt(entries.size());
    for (int i = 0; i < entries.size(); i++) {
      ensureCapacity();
      actor(entries.actorAt(i));
      out.putLong(entries.incrementsAt(i)).putLong(entries.decrementsAt(i));
    }
  }

  private void actor(@Nullable ActorId actor) {
    if (actor == null) {
      out.put((byte) 0);
      return;
    }
    var name = actor.name().getBytes(StandardCharsets.UTF_8);
    out.put((byte) name.length).put(name).putLong(actor.incarnation());
  }

  private void ensureCapacity() {
    if (out.remaining() < MAX_ENTRY_BYTES) {
      int capacity = Math.max(2 * out.capacity(), out.position() + MAX_ENTRY_BYTES);
      out = ByteBuffer.allocate(capacity).put(out.flip());
    }
  }
}
