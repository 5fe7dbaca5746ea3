package hearsay.verify.rule;

import hearsay.engine.crdt.Update;

/// A call of one of the functions that return a state.
public sealed interface Call<S> {
  record Empty<S>() implements Call<S> {}

  record Apply<S>(S state, Update update) implements Call<S> {}

  record Merge<S>(S own, S other) implements Call<S> {}
}
