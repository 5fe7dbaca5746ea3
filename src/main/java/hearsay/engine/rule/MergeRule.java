package hearsay.engine.rule;

import hearsay.engine.crdt.Update;

/// A state-based replicated data type as four pure functions. No function changes its arguments.
///
/// @param <S> the state
/// @param <V> what a node shows: a `CartView` for a cart, or a number for a counter
public interface MergeRule<S, V> {
  /// Returns the state of a node that has seen no update.
  S empty();

  /// Returns the state after a local update.
  S apply(S state, Update update);

  /// Returns the state of a node that holds `own` and receives `other`.
  S merge(S own, S other);

  V value(S state);
}
