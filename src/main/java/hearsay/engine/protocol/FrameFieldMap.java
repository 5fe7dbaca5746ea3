package hearsay.engine.protocol;

import hearsay.engine.crdt.Item;
import hearsay.engine.protocol.MalformedFrameException.Rule;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The byte ranges of a frame's fields, for display. The frame must come from [Codec]; use
/// [FrameDecoder] to validate untrusted input.
public final class FrameFieldMap {
  /// One field of a frame, with a readable name (such as "entry 2 name") and value.
  public record Field(String name, String value, int offset, int length) {}

  private final ByteReader in;
  private final int size;
  private final List<Field> fields = new ArrayList<>();

  private FrameFieldMap(byte[] frame) {
    in = new ByteReader(frame, 0, frame.length);
    size = frame.length;
  }

  /// Returns the fields of a complete frame in order. Every byte belongs to exactly one field.
  ///
  /// @throws MalformedFrameException if the bytes are not exactly one frame
  public static List<Field> of(byte[] frame) {
    var map = new FrameFieldMap(frame);
    map.header();
    map.in.expectEnd();
    return List.copyOf(map.fields);
  }

  private void header() {
    int length = number("address length", 1);
    if (length > 0) {
      text("address", length);
    }
    int at = position();
    int code = in.u8();
    @Nullable MessageKind kind = MessageKind.ofCode(code);
    if (kind == null) {
      throw new MalformedFrameException(
          Rule.MESSAGE_KIND, "unknown message type 0x%02x".formatted(code));
    }
    add("kind", "0x%02x %s".formatted(code, kind), at);
    switch (kind) {
      case PULL, PUSH -> {
        number("version", 4);
        number("counter", 8);
      }
      case DIGEST, DIGEST_ACK -> summary();
      case REQUEST -> request();
      case CART_PULL, CART_PUSH -> cart();
      case COUNTER_PULL, COUNTER_PUSH -> customCounter();
      case WRITE, WRITE_ACK, READ, READ_REPLY -> quorum(kind);
      case OPERATION, RESEND -> operations(kind);
      case DELTA, STATE, READ_REPAIR, VECTOR, QUERY -> {
        bodyLength();
        entries();
      }
      case FEEDBACK -> bodyLength();
      case PRUNE, GRAFT -> {
        bodyLength();
        actors();
      }
    }
  }

  private void bodyLength() {
    number("body length", Wire.BODY_LENGTH_BYTES);
  }

  private void summary() {
    bodyLength();
    actor("actor");
    i128("value");
    i128("version");
    hash();
  }

  private void quorum(MessageKind kind) {
    bodyLength();
    number("request ID", 8);
    if (kind == MessageKind.READ_REPLY) {
      hash();
    }
    if (kind != MessageKind.WRITE_ACK) {
      entries();
    }
  }

  private void cart() {
    bodyLength();
    int ruleAt = position();
    add("rule", CartCodec.readRule(in).keyword(), ruleAt);
    entries();
    countedText("payload");
    int viewAt = position();
    var items = CartCodec.readView(new MessageReader(in)).items();
    add(
        "view",
        items.isEmpty() ? "-" : items.stream().map(Item::keyword).collect(Collectors.joining(" ")),
        viewAt);
  }

  private void customCounter() {
    bodyLength();
    entries();
    int updatesAt = position();
    add("updates", new MessageReader(in).entries().version().toString(), updatesAt);
    countedText("payload");
    countedText("value");
    countedText("state");
  }

  private void operations(MessageKind kind) {
    bodyLength();
    for (long left = kind == MessageKind.RESEND ? varint("operations") : 1; left > 0; left--) {
      actor("author");
      int at = position();
      add("amount", "%+d".formatted(in.u32()), at);
      entries();
    }
  }

  private void countedText(String name) {
    int lengthAt = position();
    int length = in.count(1);
    add(name + " length", Integer.toString(length), lengthAt);
    if (length > 0) {
      text(name, length);
    }
  }

  private void hash() {
    int at = position();
    add("hash", "%016x%016x".formatted(in.u64(), in.u64()), at);
  }

  private void request() {
    bodyLength();
    int at = position();
    int flags = in.u8();
    var hasAfter = (flags & Wire.HAS_AFTER) != 0;
    var hasUpTo = (flags & Wire.HAS_UP_TO) != 0;
    add("flags", bounds(hasAfter, hasUpTo), at);
    if (hasAfter) {
      actor("after");
    }
    if (hasUpTo) {
      actor("up to");
    }
    entries();
  }

  private static String bounds(boolean hasAfter, boolean hasUpTo) {
    if (hasAfter) {
      return hasUpTo ? "both bounds" : "a lower bound";
    }
    return hasUpTo ? "an upper bound" : "no bounds";
  }

  private void entries() {
    long count = varint("entries");
    for (int i = 1; i <= count; i++) {
      actor("entry " + i);
      varint("entry " + i + " increments");
      varint("entry " + i + " decrements");
    }
  }

  private void actors() {
    long count = varint("actors");
    for (int i = 1; i <= count; i++) {
      actor("actor " + i);
    }
  }

  private void actor(String of) {
    int length = number(of + " name length", 1);
    text(of + " name", length);
    int at = position();
    add(of + " incarnation", "%016x".formatted(in.u64()), at);
  }

  private void text(String name, int length) {
    if (length == 0) {
      throw new MalformedFrameException(Rule.BODY, "the " + name + " is empty");
    }
    int at = position();
    add(name, new String(in.bytes(length), StandardCharsets.UTF_8), at);
  }

  /// Adds an unsigned field of 1, 4 or 8 bytes and returns its low 32 bits.
  private int number(String name, int length) {
    int at = position();
    long number =
        switch (length) {
          case 1 -> in.u8();
          case Wire.BODY_LENGTH_BYTES -> Integer.toUnsignedLong(in.u32());
          default -> in.u64();
        };
    add(name, Long.toUnsignedString(number), at);
    return (int) number;
  }

  private long varint(String name) {
    int at = position();
    long number = in.varint();
    add(name, Long.toString(number), at);
    return number;
  }

  private void i128(String name) {
    int at = position();
    add(name, in.i128().toString(), at);
  }

  private int position() {
    return size - in.remaining();
  }

  private void add(String name, String value, int at) {
    fields.add(new Field(name, value, at, position() - at));
  }
}
