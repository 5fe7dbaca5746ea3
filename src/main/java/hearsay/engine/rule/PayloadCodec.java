package hearsay.engine.rule;

/// The text form of a rule's states. [CartRules] handles the empty state and the length limit, and
/// checks that a payload is canonical.
interface PayloadCodec<S> {
  /// Returns the same text for equal states.
  String encode(S state);

  /// Parses a payload.
  ///
  /// @throws IllegalArgumentException if the payload is malformed
  S decode(String payload);
}
