package hearsay.engine.crdt;

import static hearsay.base.contract.Contract.require;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A replica ID, which identifies one incarnation of a node. Each ID has its own counter entry. IDs
/// are ordered by name, then by unsigned incarnation number. Names are compared by code point
/// (UTF-8 byte order), so that implementations in all programming languages sort IDs identically.
public final class ActorId implements Comparable<ActorId> {
  public static final int MAX_NAME_BYTES = 255;

  /// Number of characters compared at a time when skipping the common prefix of two names.
  private static final int STRIDE = 16;

  private final String name;
  private final long incarnation;

  /// The name's first eight bytes, as a number that sorts like the name. Most comparisons need only
  /// this field.
  private final long prefix;

  /// Creates a replica ID.
  ///
  /// @param name the node's name, 1 to 255 bytes in UTF-8, without unpaired surrogates
  /// @param incarnation a random number, chosen whenever a node starts without its history
  public ActorId(String name, long incarnation) {
    var utf8 = name.getBytes(StandardCharsets.UTF_8);
    // An unpaired surrogate does not survive the round trip.
    boolean isEncodable = new String(utf8, StandardCharsets.UTF_8).equals(name);
    require(
        isEncodable && utf8.length >= 1 && utf8.length <= MAX_NAME_BYTES,
        "a node name must be 1 to 255 bytes in UTF-8");
    this.name = name;
    this.incarnation = incarnation;
    var first = Arrays.copyOf(utf8, Long.BYTES);
    this.prefix = ByteBuffer.wrap(first).getLong() + Long.MIN_VALUE;
  }

  public String name() {
    return name;
  }

  public long incarnation() {
    return incarnation;
  }

  /// Searches a sorted array for this ID, starting at index `from`. Returns the ID's index, or the
  /// bitwise complement of the insertion point if the ID is absent. The method uses exponential
  /// search, which is fastest when the match is near `from` (Bentley, Yao: An almost optimal
  /// algorithm for unbounded searching, 1976).
  public int search(ActorId[] ascending, int from) {
    return search(ascending, from, ascending.length);
  }

  /// Searches like the two-argument overload, but only at indexes less than `to`.
  @SuppressWarnings("ReferenceEquality") // fast path for interned actors
  public int search(ActorId[] ascending, int from, int to) {
    int low = from;
    int high = to;
    while (low < high) {
      int probe = low + Math.min(low - from, (high - low) >>> 1);
      int order = ascending[probe] == this ? 0 : compareTo(ascending[probe]);
      if (order == 0) {
        return probe;
      }
      if (order < 0) {
        high = probe;
      } else {
        low = probe + 1;
      }
    }
    return ~low;
  }

  @Override
  public int compareTo(ActorId other) {
    if (prefix != other.prefix || this == other) {
      return Long.compare(prefix, other.prefix);
    }
    // Equal prefixes usually mean two incarnations of one node.
    int byName = name.equals(other.name) ? 0 : compareByCodePoint(name, other.name);
    return byName != 0 ? byName : Long.compareUnsigned(incarnation, other.incarnation);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof ActorId that
            && incarnation == that.incarnation
            && name.equals(that.name));
  }

  @Override
  public int hashCode() {
    return 31 * name.hashCode() + Long.hashCode(incarnation);
  }

  @Override
  public String toString() {
    return name + "#" + Long.toHexString(incarnation);
  }

  // Compares by code point. `String.compareTo` would put U+10000 (a surrogate pair) before U+FFFF.
  private static int compareByCodePoint(String left, String right) {
    int shared = Math.min(left.length(), right.length());
    int matched = 0;
    while (matched + STRIDE <= shared && left.regionMatches(matched, right, matched, STRIDE)) {
      matched += STRIDE;
    }
    for (int i = matched; i < shared; i++) {
      char l = left.charAt(i);
      char r = right.charAt(i);
      if (l != r) {
        int byPlane = Boolean.compare(Character.isSurrogate(l), Character.isSurrogate(r));
        return byPlane != 0 ? byPlane : Character.compare(l, r);
      }
    }
    return Integer.compare(left.length(), right.length());
  }
}
