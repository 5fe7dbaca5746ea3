package hearsay.verify.rule;

import java.util.Optional;

/// The result of a [StorySearch].
///
/// @param stories how many stories were tried
/// @param finding a witness or a failed call
/// @param law the broken law that explains the witness or, without a finding, any broken law
public record SearchResult(int stories, Optional<Finding> finding, Optional<Counterexample> law) {}
