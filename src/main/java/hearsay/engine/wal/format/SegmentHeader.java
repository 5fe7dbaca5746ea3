package hearsay.engine.wal.format;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Rule;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/// A segment file's header: the node name, counter type, segment number and preallocated file size.
public record SegmentHeader(String node, Rule rule, long number, int fileBytes) {
  /// The format version of new segments. Segments of [#FIRST_VERSION] can still be read.
  public static final int VERSION = 2;

  static final int FIRST_VERSION = 1;

  private static final int PN = 0;
  private static final int VERSIONED = 1;

  public SegmentHeader {
    int nameBytes = node.getBytes(StandardCharsets.UTF_8).length;
    require(nameBytes >= 1 && nameBytes <= ActorId.MAX_NAME_BYTES, "a name must be 1 to 255 bytes");
    require(number >= 0 && fileBytes > 0, "number and size are not negative");
  }

  public sealed interface Reading {
    /// A valid header, which may carry the [SegmentHeader#supersededMark].
    record Found(SegmentHeader header, int bytes, int version, boolean isSuperseded)
        implements Reading {
      boolean isEndMarked() {
        return version > FIRST_VERSION;
      }
    }

    record UnknownVersion(int version) implements Reading {}

    /// A missing or damaged header. `what` describes the problem, for example "is incomplete".
    record Unreadable(String what) implements Reading {}
  }

  public static int bytes(String node) {
    int nameBytes = node.getBytes(StandardCharsets.UTF_8).length;
    return (int) Layout.aligned(Layout.HEADER_FIXED_BYTES + nameBytes);
  }

  public byte[] toBytes() {
    var name = node.getBytes(StandardCharsets.UTF_8);
    var out = ByteBuffer.allocate(bytes(node));
    out.putLong(Layout.MAGIC)
        .putInt(0)
        .putInt(VERSION)
        .putLong(number)
        .putInt(fileBytes)
        .put(ruleCode())
        .put((byte) name.length)
        .put(name);
    out.putInt(Layout.HEADER_CHECKSUM_AT, checksum(out, out.capacity()));
    return out.array();
  }

  /// Returns the magic number that marks a segment, and any hard link to it, as outdated.
  public static ByteBuffer supersededMark() {
    return ByteBuffer.allocate(Long.BYTES).putLong(0, Layout.SUPERSEDED_MAGIC);
  }

  public static Reading read(ByteBuffer bytes) {
    if (bytes.limit() < Layout.HEADER_FIXED_BYTES) {
      return new Reading.Unreadable("is missing");
    }
    if (bytes.getLong(0) != Layout.MAGIC && bytes.getLong(0) != Layout.SUPERSEDED_MAGIC) {
      return new Reading.Unreadable("is not a Hearsay log header");
    }
    int version = bytes.getInt(Layout.HEADER_CHECKED_FROM);
    if (version < FIRST_VERSION || version > VERSION) {
      return isOfKnownVersion(bytes)
          ? new Reading.Unreadable("has a corrupt version field")
          : new Reading.UnknownVersion(version);
    }
    int nameLength = Byte.toUnsignedInt(bytes.get(Layout.HEADER_NAME_LENGTH_AT));
    int length = (int) Layout.aligned(Layout.HEADER_FIXED_BYTES + nameLength);
    if (length > bytes.limit()) {
      return new Reading.Unreadable("is incomplete");
    }
    if (checksum(bytes, length) != bytes.getInt(Layout.HEADER_CHECKSUM_AT)) {
      return new Reading.Unreadable("does not match its checksum");
    }
    return fields(bytes, nameLength, length, version);
  }

  /// Whether the checksum would match if the version field held a supported version. If so, only
  /// the version field is corrupt.
  private static boolean isOfKnownVersion(ByteBuffer bytes) {
    int nameLength = Byte.toUnsignedInt(bytes.get(Layout.HEADER_NAME_LENGTH_AT));
    int length = (int) Layout.aligned(Layout.HEADER_FIXED_BYTES + nameLength);
    if (length > bytes.limit()) {
      return false;
    }
    var header = ByteBuffer.allocate(length).put(0, bytes, 0, length);
    return IntStream.rangeClosed(FIRST_VERSION, VERSION)
        .anyMatch(version ->
            checksum(header.putInt(Layout.HEADER_CHECKED_FROM, version), length)
                == bytes.getInt(Layout.HEADER_CHECKSUM_AT));
  }

  private static Reading fields(ByteBuffer bytes, int nameLength, int length, int version) {
    long number = bytes.getLong(16);
    int fileBytes = bytes.getInt(24);
    int rule = bytes.get(28);
    var utf8 = new byte[nameLength];
    bytes.get(Layout.HEADER_FIXED_BYTES, utf8);
    var name = Layout.name(utf8);
    if (nameLength == 0
        || name == null
        || number < 0
        || fileBytes <= 0
        || (rule != PN && rule != VERSIONED)) {
      return new Reading.Unreadable("contains invalid values");
    }
    var header = new SegmentHeader(name, rule == PN ? Rule.PN : Rule.VERSIONED, number, fileBytes);
    return new Reading.Found(header, length, version, bytes.getLong(0) == Layout.SUPERSEDED_MAGIC);
  }

  private byte ruleCode() {
    return switch (rule.type()) {
      case PN -> PN;
      case VERSIONED -> VERSIONED;
      case CART, CUSTOM_COUNTER -> throw Feature.LOG.refused();
    };
  }

  private static int checksum(ByteBuffer bytes, int length) {
    var crc = new CRC32C();
    crc.update(bytes.slice(Layout.HEADER_CHECKED_FROM, length - Layout.HEADER_CHECKED_FROM));
    return (int) crc.getValue();
  }
}
