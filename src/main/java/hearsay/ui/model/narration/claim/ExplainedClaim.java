package hearsay.ui.model.narration.claim;

import java.util.List;

/// A headline that brings its own line and its own answer to *Why?*.
public interface ExplainedClaim extends Claim {
  Claim line();

  /// Returns the lines of *Why?* in the current language.
  List<String> explanation();
}
