package hearsay.verify.rule.program;

/// How a runner passes states to a rule instead of copying them. Each way adds one thing to the one
/// before it, so a wrong value that disappears has that thing as its cause.
public enum Handling {
  /// The objects that the rule returned. A state that is needed twice is rebuilt by repeating the
  /// calls that made it, so nodes share no object, as on a network.
  ORIGINALS,
  /// Objects that look alike but lack equality are one object in both states of a merge, as they
  /// are when all nodes run in one process.
  SHARED,
  /// Equal strings in updates are one object, and the same as the literal.
  INTERNED
}
