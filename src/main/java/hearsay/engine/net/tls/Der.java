package hearsay.engine.net.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/// Minimal ASN.1 DER encoder and reader for certificates and keys (ITU-T X.690).
final class Der {
  private static final int SEQUENCE = 0x30;
  private static final int SET = 0x31;
  private static final DateTimeFormatter UTC =
      DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);
  private static final DateTimeFormatter GENERALIZED =
      DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

  /// The first instant that must be encoded with a four-digit year (RFC 5280, section 4.1.2.5).
  private static final Instant UTC_TIME_LIMIT = Instant.parse("2050-01-01T00:00:00Z");

  private Der() {}

  static byte[] value(int tag, byte[]... parts) {
    var content = new ByteArrayOutputStream();
    for (var part : parts) {
      content.writeBytes(part);
    }
    var value = new ByteArrayOutputStream();
    value.write(tag);
    var length = content.size();
    if (length < 0x80) {
      value.write(length);
    } else {
      var bytes = BigInteger.valueOf(length).toByteArray();
      var first = bytes[0] == 0 ? 1 : 0;
      value.write(0x80 | (bytes.length - first));
      value.write(bytes, first, bytes.length - first);
    }
    value.writeBytes(content.toByteArray());
    return value.toByteArray();
  }

  /// Returns the content of the first field with the given tag. Returns empty if there is no such
  /// field or the sequence is malformed.
  static Optional<byte[]> field(byte[] sequence, int tag) {
    return find(sequence, SEQUENCE).flatMap(fields -> find(fields, tag));
  }

  private static Optional<byte[]> find(byte[] values, int tag) {
    var in = ByteBuffer.wrap(values);
    while (in.remaining() >= 2) {
      int found = Byte.toUnsignedInt(in.get());
      int first = Byte.toUnsignedInt(in.get());
      int length = first < 0x80 ? first : 0;
      for (int i = 0x80; i < first && in.hasRemaining(); i++) {
        length = (length << 8) | Byte.toUnsignedInt(in.get());
      }
      if (length < 0 || length > in.remaining()) {
        break;
      }
      var content = new byte[length];
      in.get(content);
      if (found == tag) {
        return Optional.of(content);
      }
    }
    return Optional.empty();
  }

  static byte[] sequence(byte[]... parts) {
    return value(SEQUENCE, parts);
  }

  static byte[] integer(BigInteger number) {
    return value(0x02, number.toByteArray());
  }

  static byte[] booleanTrue() {
    return value(0x01, new byte[] {(byte) 0xff});
  }

  static byte[] octets(byte[] bytes) {
    return value(0x04, bytes);
  }

  static byte[] bits(int unusedBits, byte[] bytes) {
    return value(0x03, new byte[] {(byte) unusedBits}, bytes);
  }

  static byte[] identifier(String text) {
    var numbers = text.split("\\.", -1);
    var bytes = new ByteArrayOutputStream();
    bytes.write(40 * Integer.parseInt(numbers[0]) + Integer.parseInt(numbers[1]));
    for (var i = 2; i < numbers.length; i++) {
      var number = Integer.parseInt(numbers[i]);
      for (var shift = 28; shift > 0; shift -= 7) {
        if (number >>> shift != 0) {
          bytes.write(0x80 | (number >>> shift & 0x7f));
        }
      }
      bytes.write(number & 0x7f);
    }
    return value(0x06, bytes.toByteArray());
  }

  static byte[] time(Instant moment) {
    var isNear = moment.isBefore(UTC_TIME_LIMIT);
    var text = (isNear ? UTC : GENERALIZED).format(moment);
    return value(isNear ? 0x17 : 0x18, text.getBytes(StandardCharsets.US_ASCII));
  }

  static byte[] name(String text) {
    var common = value(0x0c, text.getBytes(StandardCharsets.UTF_8));
    return sequence(value(SET, sequence(identifier("2.5.4.3"), common)));
  }
}
