package hearsay.journal.event;

import static hearsay.base.contract.Contract.require;

import java.math.BigInteger;
import java.util.BitSet;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/// An immutable bit set of operation numbers, used to track a [Lineage].
public final class OperationSet {
  public static final OperationSet EMPTY = new OperationSet(new BitSet(0));

  private static final Pattern RUN = Pattern.compile("(\\d{1,6})-(\\d{1,6})");

  /// One bit per operation number. The bits must not be modified after construction.
  private final BitSet bits;

  private OperationSet(BitSet bits) {
    this.bits = bits;
  }

  /// Returns the set of the numbers between `from` (inclusive) and `to` (exclusive).
  public static OperationSet range(int from, int to) {
    require(
        from >= 0 && to >= from, "a range of update numbers must be ascending and not negative");
    var bits = new BitSet(to);
    bits.set(from, to);
    return of(bits);
  }

  private static OperationSet of(BitSet bits) {
    return bits.isEmpty() ? EMPTY : new OperationSet(bits);
  }

  public boolean isEmpty() {
    return bits.isEmpty();
  }

  public int size() {
    return bits.cardinality();
  }

  public int first() {
    require(!isEmpty(), "an empty set has no first number");
    return bits.nextSetBit(0);
  }

  public int last() {
    require(!isEmpty(), "an empty set has no last number");
    return bits.length() - 1;
  }

  public boolean contains(int number) {
    return bits.get(number);
  }

  public boolean containsAll(OperationSet other) {
    return equals(other) || other.minus(this).isEmpty();
  }

  /// Returns the union of the two sets. If one contains the other, the larger set is reused.
  public OperationSet union(OperationSet other) {
    if (containsAll(other)) {
      return this;
    }
    return other.containsAll(this) ? other : combine(other, BitSet::or);
  }

  public OperationSet minus(OperationSet other) {
    return bits.intersects(other.bits) ? combine(other, BitSet::andNot) : this;
  }

  public OperationSet intersection(OperationSet other) {
    return combine(other, BitSet::and);
  }

  /// Returns the `count` lowest numbers, or all if there are fewer.
  public OperationSet lowest(BigInteger count) {
    if (count.compareTo(BigInteger.valueOf(size())) >= 0) {
      return this;
    }
    return of(bits.get(0, bits.stream().skip(count.longValue()).findFirst().orElseThrow()));
  }

  /// Whether this set sorts before `other`. The lowest number that is in only one of the two sets
  /// decides the order: the set that contains it comes first.
  public boolean precedes(OperationSet other) {
    return !equals(other) && contains(combine(other, BitSet::xor).first());
  }

  private OperationSet combine(OperationSet other, BiConsumer<BitSet, BitSet> operation) {
    // Not clone(), which may reallocate the original while another thread reads it.
    var result = new BitSet(Math.max(bits.length(), other.bits.length()));
    result.or(bits);
    operation.accept(result, other.bits);
    return of(result);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof OperationSet set && bits.equals(set.bits);
  }

  @Override
  public int hashCode() {
    return bits.hashCode();
  }

  @Override
  public String toString() {
    return bits.toString();
  }

  /// The serialized form of a set: ascending, inclusive ranges such as "0-17,19-19".
  public record Saved(String runs) {
    /// Parses the ranges, and throws [IllegalArgumentException] if they are invalid.
    public OperationSet restored() {
      var bits = new BitSet();
      int next = 0;
      for (var run : runs.isEmpty() ? new String[0] : runs.split(",", -1)) {
        var ends = RUN.matcher(run);
        if (!ends.matches()) {
          throw new IllegalArgumentException("update ranges must have the form 0-17,19-19");
        }
        int from = Integer.parseInt(ends.group(1));
        int to = Integer.parseInt(ends.group(2));
        if (from < next || to < from || to > Lineages.MAX_OPERATIONS) {
          throw new IllegalArgumentException(
              "update ranges must be ascending and within the limit");
        }
        bits.set(from, to + 1);
        next = to + 1;
      }
      return of(bits);
    }
  }

  public Saved saved() {
    var runs = new StringJoiner(",");
    for (int from = bits.nextSetBit(0); from >= 0; ) {
      int end = bits.nextClearBit(from);
      runs.add(from + "-" + (end - 1));
      from = bits.nextSetBit(end);
    }
    return new Saved(runs.toString());
  }
}
