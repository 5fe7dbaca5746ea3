package hearsay.verify.rule;

import java.util.Optional;

/// The result of a [StorySearch].
///
/// @param stories how many stories were tried
public record SearchResult(int stories, Optional<Finding> finding) {
  public Optional<Counterexample> counterexample() {
    return finding.filter(Counterexample.class::isInstance).map(Counterexample.class::cast);
  }
}
