package hearsay.verify.rule;

import hearsay.engine.crdt.Update;
import hearsay.engine.rule.RuleFault;

/// A call of one of the functions that return a state.
public sealed interface Call<S> {
  record Empty<S>() implements Call<S> {}

  record Apply<S>(S state, Update update) implements Call<S> {}

  record Merge<S>(S own, S other) implements Call<S> {}

  /// A call that gave no result.
  record Failure<S>(Call<S> call, RuleFault fault) {}
}
