package hearsay.engine.node;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.protocol.CartCodec;
import hearsay.engine.rule.CartRules;
import hearsay.engine.rule.CustomRule;
import hearsay.engine.rule.MergeRule;
import hearsay.engine.rule.RuleFault;
import org.jspecify.annotations.Nullable;

/// A rule whose payloads become [WholeState]s: a built-in cart's, or one that the user wrote. Calls
/// to a custom rule may block, and throw [RuleFault] if it fails.
sealed interface WholeStateRule {
  static WholeStateRule of(Rule rule, @Nullable CustomRule custom) {
    return custom == null ? new BuiltIn(rule) : new Custom(custom);
  }

  MergeRule<String, ?> functions();

  /// Returns the state that a node publishes for a payload.
  ///
  /// @throws IllegalArgumentException if a built-in rule cannot read the payload, or its state does
  ///   not fit in a message
  WholeState state(PnCounter history, PnCounter updates, String payload);

  default WholeState empty() {
    return state(PnCounter.empty(), PnCounter.empty(), functions().empty());
  }

  /// Whether the rule can read the payload of an untrusted state, and would publish it as it is.
  default boolean isValid(WholeState state) {
    try {
      return state(state.history(), state.updates(), state.payload()).equals(state);
    } catch (IllegalArgumentException malformed) {
      return false;
    } catch (RuleFault fault) {
      if (fault.kind() == RuleFault.Kind.UNKNOWN_STATE) {
        return false;
      }
      throw fault;
    }
  }

  record BuiltIn(Rule rule) implements WholeStateRule {
    @Override
    public MergeRule<String, CartView> functions() {
      return CartRules.of(rule);
    }

    @Override
    public WholeState state(PnCounter history, PnCounter updates, String payload) {
      var state = new CartState(rule, history, payload, functions().value(payload));
      if (!CartCodec.fits(state)) {
        throw new IllegalArgumentException("the cart does not fit in a message");
      }
      return state;
    }
  }

  record Custom(CustomRule functions) implements WholeStateRule {
    @Override
    public WholeState state(PnCounter history, PnCounter updates, String payload) {
      var canonical = functions.canonical(payload);
      WholeState state =
          switch (functions.value(canonical)) {
            case CustomRule.Cart(var items, var text) ->
                new CartState(
                    Rule.CUSTOM_CART,
                    history,
                    canonical,
                    new CartView(items, new Basis.Printed(text)));
            case CustomRule.Count(var value, var text) -> {
              if (!CartCodec.fits(value)) {
                throw tooLarge(
                    Detail.of("custom.value_limit", functions.name(), CartCodec.MAX_VALUE_DIGITS));
              }
              yield new CustomCounterState(history, updates, canonical, value, text);
            }
          };
      if (!CartCodec.fits(state)) {
        throw tooLarge(
            Detail.of("custom.state_limit", functions.name(), CartCodec.MAX_BODY_BYTES >> 10));
      }
      return state;
    }

    private static RuleFault tooLarge(Detail reason) {
      return new RuleFault(RuleFault.Kind.TOO_LARGE, reason, 0);
    }
  }
}
