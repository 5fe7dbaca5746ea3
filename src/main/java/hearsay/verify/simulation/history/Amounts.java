package hearsay.verify.simulation.history;

import static hearsay.base.contract.Contract.require;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Determines from a counter's value which writes it contains. The answer is unique because each
/// write adds or subtracts a different power of two.
public final class Amounts {
  private Amounts() {}

  /// Returns the subset of `amounts` that adds up to `value`, or empty if there is none.
  public static Optional<Set<Long>> summingTo(long value, Collection<Long> amounts) {
    var byBit = new HashMap<Long, Long>();
    amounts.forEach(amount -> byBit.put(Math.abs(amount), amount));
    require(byBit.size() == amounts.size(), "each write must use a different power of two");
    var subset = new HashSet<Long>();
    for (long rest = value; rest != 0; ) {
      // No larger amount can affect the lowest bit that is set.
      var amount = byBit.get(Long.lowestOneBit(rest));
      if (amount == null) {
        return Optional.empty();
      }
      subset.add(amount);
      rest -= amount;
    }
    return Optional.of(subset);
  }
}
