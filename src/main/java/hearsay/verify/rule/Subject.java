package hearsay.verify.rule;

import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Rule;
import hearsay.engine.rule.CartRules;
import hearsay.engine.rule.MergeRule;
import java.math.BigInteger;
import java.util.function.Function;

/// A rule on which stories are played. Its states are compared with `equals`. Not thread-safe,
/// because the rule's results are cached.
///
/// @param describer renders a state for people
public record Subject<S>(MergeRule<S, Value> rule, Meaning meaning, Function<S, String> describer) {
  public static Subject<?> of(Rule rule) {
    return switch (rule.type()) {
      // TODO67
      case PN, CUSTOM_COUNTER -> ofCounter(new CounterRules.Pn(), Meaning.COUNTER, StateText::of);
      case VERSIONED ->
          ofCounter(new CounterRules.Versioned(), Meaning.UNSIGNED_COUNTER, StateText::of);
      case CART -> {
        var payloads = CartRules.of(rule);
        yield ofCart(payloads, payload -> StateText.of(payloads.value(payload)));
      }
    };
  }

  static <S> Subject<S> ofCart(MergeRule<S, CartView> rule, Function<S, String> describer) {
    return new Subject<>(
        new CachedRule<>(rule, view -> new Value.Items(view.items())), Meaning.CART, describer);
  }

  static <S> Subject<S> ofCounter(
      MergeRule<S, BigInteger> rule, Meaning meaning, Function<S, String> describer) {
    return new Subject<>(new CachedRule<>(rule, Value.Total::new), meaning, describer);
  }
}
