package hearsay.engine.rule;

import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Update;

/// The built-in rules for carts, on states that are encoded as text.
public final class CartRules {
  /// The maximum length of a payload. A payload is ASCII, so this is also its size in bytes.
  public static final int MAX_PAYLOAD_CHARS = 16_384;

  private CartRules() {}

  /// Returns a thread-safe rule whose states are canonical payloads: equal states have equal text.
  /// Its functions throw [IllegalArgumentException] for a payload that is malformed or not
  /// canonical, and for an argument or a result longer than [#MAX_PAYLOAD_CHARS].
  ///
  /// @throws IllegalArgumentException if `rule` is not a built-in rule for carts
  public static MergeRule<String, CartView> of(Rule rule) {
    return encoded(rule);
  }

  /// Returns the same rule without the cost of encoding. It accepts only states that it has made.
  @SuppressWarnings("unchecked") // the caller cannot make a state of another type
  public static MergeRule<Object, CartView> unencoded(Rule rule) {
    return (MergeRule<Object, CartView>) encoded(rule).rule;
  }

  private static Encoded<?> encoded(Rule rule) {
    return switch (rule) {
      case LWW -> new Encoded<>(new LastWriterWins(), new LastWriterWinsCodec());
      case SIBLINGS -> new Encoded<>(new Siblings(), new SiblingsCodec());
      case OR_SET -> new Encoded<>(new OrSet(), new OrSetCodec());
      case PN,
          VERSIONED,
          CUSTOM_COUNTER,
          CUSTOM_CART,
          OPERATIONS_ARRIVAL,
          OPERATIONS_FIFO,
          OPERATIONS_CAUSAL ->
          throw new IllegalArgumentException(rule.keyword() + " is not a built-in rule for carts");
    };
  }

  private record Encoded<S>(MergeRule<S, CartView> rule, PayloadCodec<S> codec)
      implements MergeRule<String, CartView> {
    private static final String EMPTY = "empty";

    @Override
    public String empty() {
      return EMPTY;
    }

    @Override
    public String apply(String payload, Update update) {
      return encode(rule.apply(decode(payload), update));
    }

    @Override
    public String merge(String own, String other) {
      return encode(rule.merge(decode(own), decode(other)));
    }

    @Override
    public CartView value(String payload) {
      return rule.value(decode(payload));
    }

    private String encode(S state) {
      return bounded(state.equals(rule.empty()) ? EMPTY : codec.encode(state));
    }

    /// Encoding the state again rules out every other spelling, such as unsorted or repeated parts.
    private S decode(String payload) {
      var state = payload.equals(EMPTY) ? rule.empty() : codec.decode(bounded(payload));
      PayloadText.check(encode(state).equals(payload), "it is not in canonical form");
      return state;
    }

    private static String bounded(String payload) {
      if (payload.length() > MAX_PAYLOAD_CHARS) {
        throw new IllegalArgumentException("cart payload longer than " + MAX_PAYLOAD_CHARS);
      }
      return payload;
    }
  }
}
