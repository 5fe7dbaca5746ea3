package hearsay.engine.wal.format;

import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Rule;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Offsets and constants of the log format, which is specified in the package documentation.
final class Layout {
  static final int ALIGNMENT = 8;

  static final long MAGIC = 0x4845_4152_5341_5957L; // "HEARSAYW"
  static final long SUPERSEDED_MAGIC = 0x4845_4152_5553_4544L; // "HEARUSED"
  static final int HEADER_CHECKSUM_AT = 8;
  static final int HEADER_CHECKED_FROM = 12;
  static final int HEADER_NAME_LENGTH_AT = 29;
  static final int HEADER_FIXED_BYTES = 30;

  static final int LENGTH_AT = 4;
  static final int SEQUENCE_AT = 8;
  static final int TYPE_AT = 16;
  static final int BODY_AT = 17;

  /// The minimum record size: the record header, a one-byte body and padding.
  static final int MIN_RECORD_BYTES = 24;

  static final byte PN_SNAPSHOT = 1;
  static final byte PN_CHANGE = 2;
  static final byte VERSIONED_SNAPSHOT = 3;
  static final byte VERSIONED_CHANGE = 4;
  static final byte END = 5;

  /// Size of an end marker: the record header, three longs, a flag byte and padding.
  static final int END_BYTES = 48;

  private Layout() {}

  static long aligned(long bytes) {
    return (bytes + ALIGNMENT - 1) & -ALIGNMENT;
  }

  static @Nullable String name(byte[] utf8) {
    var name = new String(utf8, StandardCharsets.UTF_8);
    return Arrays.equals(name.getBytes(StandardCharsets.UTF_8), utf8) ? name : null;
  }

  static byte snapshotType(Rule rule) {
    return switch (rule.type()) {
      case PN -> PN_SNAPSHOT;
      case VERSIONED -> VERSIONED_SNAPSHOT;
      case CART, CUSTOM_COUNTER -> throw Feature.LOG.refused();
    };
  }

  static byte changeType(Rule rule) {
    return switch (rule.type()) {
      case PN -> PN_CHANGE;
      case VERSIONED -> VERSIONED_CHANGE;
      case CART, CUSTOM_COUNTER -> throw Feature.LOG.refused();
    };
  }
}
