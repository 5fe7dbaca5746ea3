package hearsay.engine.rule;

import hearsay.base.contract.Unfinished;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Rule;

/// The built-in rules for carts.
public final class CartRules {
  private CartRules() {}

  /// Returns a rule that works on canonical text payloads. Its functions throw
  /// [IllegalArgumentException] for a malformed payload.
  public static MergeRule<String, CartView> of(Rule rule) {
    throw Unfinished.cart();
  }
}
