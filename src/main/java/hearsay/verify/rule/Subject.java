package hearsay.verify.rule;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Rule;
import hearsay.engine.rule.CartRules;
import hearsay.engine.rule.MergeRule;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A rule on which stories are played. States that are `equals` behave alike in every call. It need
/// not be thread-safe, because the rule's results are cached. A user's rule throws
/// [hearsay.engine.rule.RuleFault] from a call that fails.
public interface Subject<S> extends MergeRule<S, Value> {
  Meaning meaning();

  /// Renders a state for people.
  String text(S state);

  /// Spells a state out, including any part that its [#text] leaves out.
  default String content(S state) {
    return text(state);
  }

  /// Whether [#text] includes what the node shows.
  default boolean isValueInText() {
    return true;
  }

  /// Returns a key that only equal states share. Such states may still differ, for example in the
  /// order of a dictionary.
  default Object key(S state) {
    return state;
  }

  /// Whether the rule regards two states as equal, as the laws require. A hand-written equality may
  /// say so although their keys differ.
  default boolean areEqual(S one, S other) {
    return key(one).equals(key(other));
  }

  /// Returns the replica's own part of a state, if a node pushes only that part after an update.
  /// Otherwise, it pushes the whole state.
  default Optional<S> ownEntry(S state, ActorId replica) {
    return Optional.empty();
  }

  /// Whether a node can send its whole state, as in `n1>n2` and `n1>m1`.
  default boolean sendsStates() {
    return true;
  }

  /// Offers calls that are about to be made, so that a rule in another process can make them in one
  /// batch. It changes no result.
  default void prefetch(List<? extends Call<S>> calls) {}

  /// Whether a search must leave out the step that makes this call.
  default boolean leavesOut(Call<S> call) {
    return false;
  }

  /// Returns what a node in this state should show, if a model decides that and not [#meaning].
  default Optional<Value> expected(S state) {
    return Optional.empty();
  }

  /// Returns false once a failure has ended the rule's process.
  default boolean isAnswering() {
    return true;
  }

  /// Returns a built-in rule.
  static Subject<?> of(Rule rule) {
    return switch (rule.type()) {
      case CUSTOM_COUNTER -> throw new IllegalArgumentException("not a built-in rule");
      case PN ->
          rule.deliveryOrder().<Subject<?>>map(OperationModel::new).orElseGet(CounterRules::pn);
      case VERSIONED ->
          ofCounter(new CounterRules.Versioned(), Meaning.UNSIGNED_COUNTER, StateText::of);
      case CART -> {
        var payloads = CartRules.of(rule);
        var meaning = rule.hasRemove() ? Meaning.CART : Meaning.GROW_ONLY_CART;
        yield ofCart(payloads, meaning, payload -> StateText.of(payloads.value(payload)));
      }
    };
  }

  static <S> Subject<S> ofCart(
      MergeRule<S, CartView> rule, Meaning meaning, Function<S, String> describer) {
    return new CachedRule<>(rule, view -> new Value.Items(view.items()), meaning, describer);
  }

  static <S> Subject<S> ofCounter(
      MergeRule<S, BigInteger> rule, Meaning meaning, Function<S, String> describer) {
    return new CachedRule<>(rule, Value.Total::new, meaning, describer);
  }
}
