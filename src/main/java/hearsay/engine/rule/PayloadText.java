package hearsay.engine.rule;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Tally;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/// The parts that payloads are made of. Malformed text throws [IllegalArgumentException], whose
/// message never quotes the text.
final class PayloadText {
  private static final HexFormat HEX = HexFormat.of();

  private PayloadText() {}

  static void check(boolean isValid, String problem) {
    if (!isValid) {
      throw malformed(problem);
    }
  }

  /// Splits text at a one-character separator. Empty text has no parts.
  static List<String> list(String text, String separator) {
    var parts = new ArrayList<String>();
    for (int start = 0; !text.isEmpty() && start <= text.length(); ) {
      int found = text.indexOf(separator, start);
      int end = found < 0 ? text.length() : found;
      parts.add(text.substring(start, end));
      start = end + 1;
    }
    return parts;
  }

  static List<String> fields(String text, String separator, int count) {
    var fields = list(text, separator);
    check(fields.size() == count, "wrong number of fields");
    return fields;
  }

  static long number(String text, long min, long max) {
    try {
      long number = Long.parseLong(text);
      check(number >= min && number <= max, "a number is out of range");
      return number;
    } catch (NumberFormatException _) {
      throw malformed("invalid number");
    }
  }

  /// Parses the number of an update.
  static long count(String text) {
    return number(text, 1, Tally.MAX);
  }

  static String of(Set<Item> items) {
    var text = new StringJoiner(",");
    Item.setOf(items).forEach(item -> text.add(item.keyword()));
    return text.toString();
  }

  static Set<Item> items(String text) {
    return Item.setOf(list(text, ",").stream().map(PayloadText::item).toList());
  }

  static Item item(String text) {
    return Item.parse(text).orElseThrow(() -> malformed("unknown item"));
  }

  /// Returns the name, `#` and the incarnation in hexadecimal. Each byte of the name that is not a
  /// lower-case ASCII letter or a digit is written as `%` and two hexadecimal digits.
  static String of(ActorId replica) {
    var text = new StringBuilder();
    for (byte b : replica.name().getBytes(UTF_8)) {
      if ((b >= 'a' && b <= 'z') || (b >= '0' && b <= '9')) {
        text.append((char) b);
      } else {
        text.append('%').append(HEX.toHexDigits(b));
      }
    }
    return text.append('#').append(Long.toHexString(replica.incarnation())).toString();
  }

  static ActorId replica(String text) {
    var fields = fields(text, "#", 2);
    var name = unescaped(fields.get(0));
    check(
        !name.isEmpty() && name.getBytes(UTF_8).length <= ActorId.MAX_NAME_BYTES,
        "a replica's name is empty or too long");
    return new ActorId(name, hexadecimal(fields.get(1)));
  }

  private static String unescaped(String text) {
    var bytes = new ByteArrayOutputStream();
    for (int at = 0; at < text.length(); ) {
      boolean isEscape = text.charAt(at) == '%' && at + 3 <= text.length();
      bytes.write(isEscape ? (int) hexadecimal(text.substring(at + 1, at + 3)) : text.charAt(at));
      at += isEscape ? 3 : 1;
    }
    return bytes.toString(UTF_8);
  }

  private static long hexadecimal(String text) {
    try {
      return Long.parseUnsignedLong(text, 16);
    } catch (NumberFormatException _) {
      throw malformed("invalid hexadecimal number");
    }
  }

  private static IllegalArgumentException malformed(String problem) {
    return new IllegalArgumentException("malformed cart payload: " + problem);
  }
}
