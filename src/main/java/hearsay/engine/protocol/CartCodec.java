package hearsay.engine.protocol;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.WholeState;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Encodes and decodes the body of a [Message.Whole]; see `docs/developers/internal-messages.md`.
/// The view travels beside the payload, so that a message can be decoded and shown without calling
/// its rule.
public final class CartCodec {
  /// The maximum size of an encoded state, which is never split into pages.
  public static final int MAX_BODY_BYTES = 64 << 10;

  /// The items, each at the index that is its wire code.

  private static final List<Item> ITEMS = List.of(Item.MILK, Item.EGGS, Item.BREAD);

  /// The most digits that the value of a custom counter may have.
  public static final int MAX_VALUE_DIGITS = 100;

  private static final Pattern VALUE =
      Pattern.compile("0|-?[1-9][0-9]{0," + (MAX_VALUE_DIGITS - 1) + "}");

  private static final int NONE = 0;
  private static final int TIMESTAMP = 1;
  private static final int SIBLINGS = 2;
  private static final int DOTS = 3;
  private static final int PRINTED = 4;

  private static final int MIN_SIBLING_BYTES = 1 + 1;
  private static final int MIN_DOT_BYTES = 1 + Wire.MIN_ACTOR_BYTES + 1;
  private static final int USUAL_BYTES = 256;

  private CartCodec() {}

  /// Whether a message can carry this state.
  public static boolean fits(WholeState state) {
    var out = new ByteWriter(USUAL_BYTES);
    write(out, state);
    return out.size() <= MAX_BODY_BYTES;
  }

  /// Whether a message can carry this value of a custom counter.
  public static boolean fits(BigInteger value) {
    return VALUE.matcher(value.toString()).matches();
  }

  static void write(ByteWriter out, WholeState state) {
    switch (state) {
      case CartState cart -> {
        out.u8(cart.rule().wireCode());
        Codec.entries(out, cart.history());
        writeText(out, cart.payload());
        writeItems(out, cart.items());
        writeBasis(out, cart.view().basis());
      }
      case CustomCounterState counter -> {
        Codec.entries(out, counter.history());
        Codec.entries(out, counter.updates());
        writeText(out, counter.payload());
        writeText(out, counter.value().toString());
        writeText(out, counter.text());
      }
    }
  }

  private static void writeText(ByteWriter out, String text) {
    var bytes = text.getBytes(StandardCharsets.UTF_8);
    out.varint(bytes.length);
    out.bytes(bytes);
  }

  private static void writeBasis(ByteWriter out, Basis basis) {
    switch (basis) {
      case Basis.None _ -> out.u8(NONE);
      case Basis.Printed(var text) -> {
        out.u8(PRINTED);
        writeText(out, text);
      }
      case Basis.Timestamp(var timeMillis, var writer) -> {
        out.u8(TIMESTAMP);
        out.u64(timeMillis);
        Codec.actor(out, writer);
      }
      case Basis.Siblings(var siblings) -> {
        out.u8(SIBLINGS);
        out.varint(siblings.size());
        for (var sibling : siblings) {
          writeItems(out, sibling.items());
          Codec.entries(out, sibling.vector());
        }
      }
      case Basis.Dots(var dots, var seen) -> {
        out.u8(DOTS);
        out.varint(dots.size());
        for (var dot : dots) {
          out.u8(ITEMS.indexOf(dot.item()));
          Codec.actor(out, dot.replica());
          out.varint(dot.number());
        }
        Codec.entries(out, seen);
      }
    }
  }

  private static void writeItems(ByteWriter out, Set<Item> items) {
    out.u8(items.stream().mapToInt(CartCodec::bit).sum());
  }

  static CartState read(MessageReader reader) {
    var in = reader.in();
    return new CartState(readRule(in), readVector(reader), readText(in), readView(reader));
  }

  static CustomCounterState readCounter(MessageReader reader) {
    var in = reader.in();
    return new CustomCounterState(
        reader.entries(), readVector(reader), readText(in), readValue(in), readText(in));
  }

  private static BigInteger readValue(ByteReader in) {
    var text = readText(in);
    if (!VALUE.matcher(text).matches()) {
      throw malformed("a counter's value is not a decimal number within the limit");
    }
    return new BigInteger(text);
  }

  static Rule readRule(ByteReader in) {
    int code = in.u8();
    return Stream.of(Rule.values())
        .filter(rule -> rule.wireCode() == code)
        .findFirst()
        .orElseThrow(() -> malformed("a cart has an unknown rule"));
  }

  private static String readText(ByteReader in) {
    var bytes = in.bytes(in.count(1));
    var payload = new String(bytes, StandardCharsets.UTF_8);
    if (!Arrays.equals(payload.getBytes(StandardCharsets.UTF_8), bytes)) {
      throw malformed("a state's text is not valid UTF-8");
    }
    return payload;
  }

  static CartView readView(MessageReader reader) {
    return new CartView(readItems(reader.in()), readBasis(reader));
  }

  private static Basis readBasis(MessageReader reader) {
    var in = reader.in();
    return switch (in.u8()) {
      case NONE -> new Basis.None();
      case PRINTED -> new Basis.Printed(readText(in));
      case TIMESTAMP -> new Basis.Timestamp(in.u64(), reader.actor());
      case SIBLINGS ->
          new Basis.Siblings(
              reader.list(
                  MIN_SIBLING_BYTES, () -> new Basis.Sibling(readItems(in), readVector(reader))));
      case DOTS ->
          new Basis.Dots(reader.list(MIN_DOT_BYTES, () -> readDot(reader)), readVector(reader));
      default -> throw malformed("a cart has an unknown basis");
    };
  }

  private static Basis.Dot readDot(MessageReader reader) {
    int code = reader.in().u8();
    if (code >= ITEMS.size()) {
      throw malformed("a dot has an unknown item");
    }
    return new Basis.Dot(ITEMS.get(code), reader.actor(), reader.total());
  }

  private static Set<Item> readItems(ByteReader in) {
    int bits = in.u8();
    if (bits >> ITEMS.size() != 0) {
      throw malformed("a cart has an unknown item");
    }
    return Item.setOf(ITEMS.stream().filter(item -> (bits & bit(item)) != 0).toList());
  }

  private static PnCounter readVector(MessageReader reader) {
    var vector = reader.entries();
    if (!vector.value().equals(vector.version())) {
      throw malformed("a version vector has decrements");
    }
    return vector;
  }

  private static int bit(Item item) {
    return 1 << ITEMS.indexOf(item);
  }

  private static MalformedFrameException malformed(String problem) {
    return new MalformedFrameException(MalformedFrameException.Rule.CART, problem);
  }
}
