package hearsay.ui.model.narration.claim;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Set;

/// A value that a node shows or should show.
public sealed interface RuleValue {
  record Count(BigInteger number) implements RuleValue {
    /// Two numbers of up to 13 digits fit in a headline.
    private static final int MAX_EXACT_BITS = 40;
  }

  record Cart(Set<Item> items) implements RuleValue {
    /// Returns "milk and eggs" or "an empty cart".
    public String spoken() {
      return items.isEmpty()
          ? Texts.of(RuleValue.class, "cart").get("empty")
          : NodeNames.joinWithAnd(items.stream().map(CartNames::item).toList());
    }
  }

  static RuleValue shown(ReplicaState state) {
    return switch (state) {
      case CounterState counter -> new Count(counter.value());
      case CartState cart -> new Cart(cart.items());
    };
  }

  /// Returns a counter's value. A cart, which only an edited recording can put among counters, adds
  /// nothing to a sum.
  static BigInteger number(ReplicaState state) {
    return switch (state) {
      case CounterState counter -> counter.value();
      case CartState _ -> BigInteger.ZERO;
    };
  }

  /// Returns the correct result of the updates that a state has seen.
  static RuleValue expected(ReplicaState state, ClusterSnapshot now) {
    return switch (state) {
      case CounterState _ -> new Count(state.history().value());
      case CartState _ -> new Cart(ExpectedCart.ofSeen(now, state.history()));
    };
  }

  /// Returns the true total or the expected cart of all acknowledged updates.
  static RuleValue ofAllUpdates(ClusterSnapshot now) {
    return now.rule().type().isCounter()
        ? new Count(now.operations().value())
        : new Cart(ExpectedCart.ofAll(now));
  }

  /// Returns "−10", "1.235e+20" or "[milk, eggs]".
  default String text() {
    return switch (this) {
      case Count(var number) when number.bitLength() > Count.MAX_EXACT_BITS ->
          String.format(Language.current(), "%.3e", new BigDecimal(number)).replace('-', '−');
      case Count(var number) -> NodeNames.number(number);
      case Cart(var items) -> "[" + CartNames.items(items) + "]";
    };
  }
}
