package hearsay.verify.rule.program;

import hearsay.engine.crdt.Update;

/// A call of a rule's function that returns a state.
public sealed interface Call {
  record Empty() implements Call {}

  record Apply(ProgramState state, Update update) implements Call {}

  record Merge(ProgramState own, ProgramState other) implements Call {}
}
