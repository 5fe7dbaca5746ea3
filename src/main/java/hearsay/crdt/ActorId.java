package hearsay.crdt;

import static hearsay.contract.Contract.require;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// One incarnation of one node, the unit that owns a counter entry.
///
/// Ordered by name, then by incarnation (unsigned). Names are ordered by code point, which is also
/// the order of their UTF-8 bytes, so that every language sorts actors alike.
///
/// @param name the node's name, 1 to 255 bytes in UTF-8, without unpaired surrogates
/// @param incarnation random unsigned 64-bit number, new whenever a node starts without its history
public record ActorId(String name, long incarnation) implements Comparable<ActorId> {
  public static final int MAX_NAME_BYTES = 255;

  /// So many characters are compared at once, much faster than one by one: names may be long and
  /// begin alike, and a state is searched by them.
  private static final int STRIDE = 16;

  /// So far [#search] looks for the very object: a few lines of a processor's cache.
  private static final int NEAR = 32;

  public ActorId {
    int bytes = utf8Length(name);
    require(bytes >= 1 && bytes <= MAX_NAME_BYTES, "an actor's name takes 1 to 255 bytes in UTF-8");
  }

  /// The index of this actor among ascending ones, at or after `from`, or the complement of where
  /// it would stand. Cheapest for who walks through two such rows side by side: mostly the very
  /// same object comes soon, and no name has to be read.
  public int search(ActorId[] ascending, int from) {
    int end = Math.min(ascending.length, from + NEAR);
    for (int i = from; i < end; i++) {
      if (ascending[i] == this) {
        return i;
      }
    }
    int order = from < end ? compareTo(ascending[from]) : -1;
    if (order <= 0) {
      return order == 0 ? from : ~from;
    }
    boolean isNear = end == ascending.length || compareTo(ascending[end]) < 0;
    return isNear
        ? Arrays.binarySearch(ascending, from + 1, end, this)
        : Arrays.binarySearch(ascending, end, ascending.length, this);
  }

  @Override
  public int compareTo(ActorId other) {
    if (this == other) {
      return 0;
    }
    int byName = compareByCodePoint(name, other.name);
    return byName != 0 ? byName : Long.compareUnsigned(incarnation, other.incarnation);
  }

  /// As the compiler would write it, but without its detour over method handles: maps ask all the
  /// time.
  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || other instanceof ActorId that
            && incarnation == that.incarnation
            && name.equals(that.name);
  }

  @Override
  public int hashCode() {
    return 31 * name.hashCode() + Long.hashCode(incarnation);
  }

  @Override
  public String toString() {
    return name + "#" + Long.toHexString(incarnation);
  }

  // Not String.compareTo, which puts U+10000 (a surrogate pair) before U+FFFF.
  private static int compareByCodePoint(String left, String right) {
    int shared = Math.min(left.length(), right.length());
    int alike = 0;
    while (alike + STRIDE <= shared && left.regionMatches(alike, right, alike, STRIDE)) {
      alike += STRIDE;
    }
    for (int i = alike; i < shared; i++) {
      char l = left.charAt(i);
      char r = right.charAt(i);
      if (l != r) {
        int byPlane = Boolean.compare(Character.isSurrogate(l), Character.isSurrogate(r));
        return byPlane != 0 ? byPlane : Character.compare(l, r);
      }
    }
    return Integer.compare(left.length(), right.length());
  }

  /// The length in UTF-8, or -1 for text with an unpaired surrogate, which UTF-8 can't say.
  private static int utf8Length(String text) {
    int bytes = 0;
    for (int i = 0; i < text.length(); i++) {
      int codePoint = text.codePointAt(i);
      if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
        return -1;
      }
      if (Character.isSupplementaryCodePoint(codePoint)) {
        i++;
        bytes += 4;
      } else {
        bytes += codePoint < 0x80 ? 1 : codePoint < 0x800 ? 2 : 3;
      }
    }
    return bytes;
  }
}
