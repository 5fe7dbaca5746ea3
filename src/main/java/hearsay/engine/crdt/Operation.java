package hearsay.engine.crdt;

import static hearsay.base.contract.Contract.require;

/// A change that a user asks of one node. `toString` gives the notation of stories, such as `+1`,
/// `-10`, `+milk` and `-milk`.
public sealed interface Operation {
  /// Returns an increment for a positive amount and a decrement for a negative one.
  ///
  /// @throws IllegalArgumentException if the amount is 0 or does not fit in 32 bits
  static OnCounter of(long amount) {
    if (amount == 0 || amount != (int) amount) {
      throw new IllegalArgumentException("invalid update amount: " + amount);
    }
    return amount > 0 ? new Increment(amount) : new Decrement(-amount);
  }

  /// Returns what the operation adds to its writer's entry in a PN-counter or a cart's history.
  Tally tally();

  sealed interface OnCounter extends Operation {
    /// Returns the change in the counter's value, which is negative for a decrement.
    default int signedAmount() {
      return Math.toIntExact(tally().increments() - tally().decrements());
    }
  }

  sealed interface OnCart extends Operation {
    Item item();

    @Override
    default Tally tally() {
      return new Tally(1, 0);
    }
  }

  record Increment(long amount) implements OnCounter {
    public Increment {
      require(amount > 0 && amount <= Integer.MAX_VALUE, "an increment must be in 1..2^31-1");
    }

    @Override
    public Tally tally() {
      return new Tally(amount, 0);
    }

    @Override
    public String toString() {
      return "+" + amount;
    }
  }

  record Decrement(long amount) implements OnCounter {
    public Decrement {
      require(amount > 0 && -amount >= Integer.MIN_VALUE, "a decrement must be in 1..2^31");
    }

    @Override
    public Tally tally() {
      return new Tally(0, amount);
    }

    @Override
    public String toString() {
      return "-" + amount;
    }
  }

  /// Adds an item. Adding an item that the cart already contains is an update too.
  record Add(Item item) implements OnCart {
    @Override
    public String toString() {
      return "+" + item.keyword();
    }
  }

  record Remove(Item item) implements OnCart {
    @Override
    public String toString() {
      return "-" + item.keyword();
    }
  }
}
