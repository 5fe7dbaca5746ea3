package hearsay.verify.rule;

import java.util.Optional;

/// The result of a [StorySearch].
///
/// @param stories how many stories were tried
public record SearchResult(int stories, Optional<Counterexample> counterexample) {
  /// A story whose last step breaks a property.
  ///
  /// @param isShortest false if it is a shortened random story, so that a shorter one may exist
  public record Counterexample(Story story, Violation violation, boolean isShortest) {}
}
