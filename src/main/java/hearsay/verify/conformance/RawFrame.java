package hearsay.verify.conformance;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.protocol.PeerAddress;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Builder for malformed frames, which the codec cannot produce.
final class RawFrame {
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();

  RawFrame u8(int value) {
    body.write(value);
    return this;
  }

  RawFrame bytes(byte... bytes) {
    body.writeBytes(bytes);
    return this;
  }

  RawFrame u64(long value) {
    return bytes(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
  }

  RawFrame varint(long value) {
    long rest = value;
    for (; rest >>> 7 != 0; rest >>>= 7) {
      u8(((int) rest & 0x7f) | 0x80);
    }
    return u8((int) rest);
  }

  RawFrame actor(ActorId actor) {
    return name(actor.name().getBytes(StandardCharsets.UTF_8)).u64(actor.incarnation());
  }

  RawFrame name(byte... name) {
    return u8(name.length).bytes(name);
  }

  RawFrame entry(ActorId actor, long increments, long decrements) {
    return actor(actor).varint(increments).varint(decrements);
  }

  byte[] of(PeerAddress sender, int kind) {
    return of(sender, kind, body.size());
  }

  /// Builds a frame whose header declares a body of `length` bytes, whatever the body's actual
  /// length.
  byte[] of(PeerAddress sender, int kind, int length) {
    var frame = new ByteArrayOutputStream();
    frame.writeBytes(head(sender.toString(), kind));
    frame.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(length).array());
    frame.writeBytes(body.toByteArray());
    return frame.toByteArray();
  }

  static byte[] head(String sender, int kind) {
    var address = sender.getBytes(StandardCharsets.ISO_8859_1);
    return ByteBuffer.allocate(address.length + 2)
        .put((byte) address.length)
        .put(address)
        .put((byte) kind)
        .array();
  }
}
