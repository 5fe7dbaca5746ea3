package hearsay.engine.protocol;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.ActorInterner;
import hearsay.engine.protocol.MalformedFrameException.Rule;
import java.math.BigInteger;
import java.util.Arrays;

/// A bounds-checked reader for the fields of one message body.
final class ByteReader {
  private final byte[] bytes;
  private final int end;
  private int position;

  ByteReader(byte[] bytes, int offset, int length) {
    this.bytes = bytes;
    this.position = offset;
    this.end = offset + length;
  }

  int remaining() {
    return end - position;
  }

  int u8() {
    return bytes[advance(1)] & 0xff;
  }

  int u32() {
    int at = advance(4);
    return (bytes[at] & 0xff) << 24
        | (bytes[at + 1] & 0xff) << 16
        | (bytes[at + 2] & 0xff) << 8
        | (bytes[at + 3] & 0xff);
  }

  long u64() {
    return (long) u32() << 32 | Integer.toUnsignedLong(u32());
  }

  BigInteger i128() {
    return new BigInteger(bytes, advance(Wire.I128_BYTES), Wire.I128_BYTES);
  }

  byte[] bytes(int length) {
    int at = advance(length);
    return Arrays.copyOfRange(bytes, at, at + length);
  }

  /// Reads a LEB128 number between 0 and 2^63 - 1, which must use its shortest encoding.
  long varint() {
    long value = 0;
    for (int i = 0; i < Wire.MAX_VARINT_BYTES; i++) {
      int b = u8();
      value |= (long) (b & 0x7f) << (7 * i);
      if (b < 0x80) {
        if (b == 0 && i > 0) {
          throw new MalformedFrameException(Rule.VARINT, "a varint is not minimally encoded");
        }
        return value;
      }
    }
    throw new MalformedFrameException(
        Rule.VARINT, "a varint is longer than " + Wire.MAX_VARINT_BYTES + " bytes");
  }

  /// Reads a list length and checks that the rest of the body can hold that many elements.
  int count(int minElementBytes) {
    long count = varint();
    if (count > remaining() / minElementBytes) {
      throw new MalformedFrameException(
          Rule.ENTRY_COUNT,
          "the body declares %d elements, but only %d bytes follow".formatted(count, remaining()));
    }
    return (int) count;
  }

  /// Reads a replica ID: a UTF-8 node name of `length` bytes, followed by an incarnation number.
  ActorId actor(int length) {
    int at = advance(length);
    var actor = ActorInterner.decode(bytes, at, at + length, u64());
    if (actor == null) {
      throw new MalformedFrameException(Rule.ACTOR_NAME, "a replica name is not valid UTF-8");
    }
    return actor;
  }

  void expectEnd() {
    if (remaining() > 0) {
      throw new MalformedFrameException(
          Rule.BODY, remaining() + " bytes follow the last field of the body");
    }
  }

  private int advance(int length) {
    if (length > remaining()) {
      throw new MalformedFrameException(Rule.BODY, "the body ends in the middle of a field");
    }
    position += length;
    return position - length;
  }
}
