package hearsay.verify.rule;

import java.util.List;

/// A story at whose last step a rule goes wrong.
public sealed interface Finding permits Counterexample, FailedCall {
  ModelStory story();

  /// Returns the story and the states that matter, as lines for a monospaced font.
  List<String> lines();

  /// Returns the keyword of the broken property or of the kind of fault.
  String keyword();

  /// Whether it takes the extra merges of a law to show the mistake, which nodes do not make.
  boolean isForLaw();

  /// Whether the other story shows the same mistake, so that it may stand in for this one.
  boolean isLike(Finding other);
}
