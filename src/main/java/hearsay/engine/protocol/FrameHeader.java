package hearsay.engine.protocol;

import hearsay.engine.protocol.MalformedFrameException.Rule;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An incremental parser for a frame's sender address, message kind and body length. The error
/// reported for invalid input does not depend on how the stream is fragmented.
final class FrameHeader {
  /// The most recent sender address, including its length byte. It is cached so that an unchanged
  /// address is not parsed again for every frame.
  private byte[] senderBytes = {};

  private @Nullable PeerAddress sender;
  private @Nullable MessageKind kind;
  private boolean isIntroduction;
  private int bodyAt;

  /// Parses the header at `offset`. If the whole frame is available, returns its length. Otherwise
  /// returns the number of bytes needed to continue, which is greater than `available`.
  ///
  /// @throws MalformedFrameException if the available bytes violate the protocol
  int read(byte[] bytes, int offset, int available) {
    if (available < 1) {
      return 1;
    }
    int kindAt = 1 + (bytes[offset] & 0xff);
    if (kindAt == 1 && sender == null) {
      throw new MalformedFrameException(Rule.ADDRESS_LENGTH, "the first sender's address is empty");
    }
    if (available < kindAt) {
      return kindAt;
    }
    if (kindAt > 1) {
      readSender(bytes, offset, kindAt);
    }
    if (available < kindAt + 1) {
      return kindAt + 1;
    }
    int code = bytes[offset + kindAt] & 0xff;
    bodyAt = kindAt + 1;
    isIntroduction = code == Wire.INTRODUCTION;
    if (isIntroduction) {
      return endOfBody(bytes, offset, available, Codec.MAX_BODY_BYTES);
    }
    var announced = MessageKind.ofCode(code);
    if (announced == null) {
      throw new MalformedFrameException(
          Rule.MESSAGE_KIND, "unknown message type 0x%02x".formatted(code));
    }
    kind = announced;
    return switch (announced) {
      case PULL, PUSH -> bodyAt + Wire.VERSIONED_BODY_BYTES;
      case DIGEST,
          DIGEST_ACK,
          REQUEST,
          DELTA,
          STATE,
          PRUNE,
          GRAFT,
          QUERY,
          FEEDBACK,
          WRITE,
          WRITE_ACK,
          READ,
          READ_REPLY,
          READ_REPAIR,
          OPERATION,
          VECTOR,
          RESEND ->
          endOfBody(bytes, offset, available, Codec.MAX_BODY_BYTES);
      case CART_PULL, CART_PUSH, COUNTER_PULL, COUNTER_PUSH ->
          endOfBody(bytes, offset, available, CartCodec.MAX_BODY_BYTES);
    };
  }

  /// Decodes the frame for which [#read] has just returned `length`.
  Frame frame(byte[] bytes, int offset, int length) {
    var message =
        MessageReader.read(Objects.requireNonNull(kind), bytes, offset + bodyAt, length - bodyAt);
    return new Frame(Objects.requireNonNull(sender), message);
  }

  boolean isIntroduction() {
    return isIntroduction;
  }

  /// Decodes the introduction for which [#read] has just returned `length`.
  Introduction introduction(byte[] bytes, int offset, int length) {
    var name = new String(bytes, offset + bodyAt, length - bodyAt, StandardCharsets.UTF_8);
    if (!name.isEmpty() && !Introduction.isName(name)) {
      throw new MalformedFrameException(
          Rule.INTRODUCTION, "the cluster name is too long or not printable");
    }
    return new Introduction(Objects.requireNonNull(sender), name);
  }

  private int endOfBody(byte[] bytes, int offset, int available, int maxBytes) {
    int lengthAt = bodyAt;
    bodyAt += Wire.BODY_LENGTH_BYTES;
    if (available < bodyAt) {
      return bodyAt;
    }
    int length = new ByteReader(bytes, offset + lengthAt, Wire.BODY_LENGTH_BYTES).u32();
    if (Integer.compareUnsigned(length, maxBytes) > 0) {
      throw new MalformedFrameException(
          Rule.BODY_LENGTH,
          "the declared body length of %s bytes exceeds the limit of %d"
              .formatted(Integer.toUnsignedString(length), maxBytes));
    }
    return bodyAt + length;
  }

  private void readSender(byte[] bytes, int offset, int length) {
    int end = offset + length;
    if (Arrays.equals(senderBytes, 0, senderBytes.length, bytes, offset, end)) {
      return;
    }
    // Bytes above 127 become U+FFFD, which no address has.
    var text = new String(bytes, offset + 1, length - 1, StandardCharsets.US_ASCII);
    try {
      sender = PeerAddress.parse(text);
    } catch (IllegalArgumentException e) {
      throw new MalformedFrameException(Rule.ADDRESS, String.valueOf(e.getMessage()));
    }
    senderBytes = Arrays.copyOfRange(bytes, offset, end);
  }
}
