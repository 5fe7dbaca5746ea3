package hearsay.ui.model.narration.claim;

import hearsay.journal.verdict.Verdict;
import java.util.List;
import java.util.Optional;

/// Finds the claims about the replicated data that hold at one moment. There is one narrator for
/// each kind of rule.
public interface DataNarrator {
  Verdict verdict();

  /// Returns what the data has to say on a topic. [ClaimKind#VERDICT] and [ClaimKind#DETAILS]
  /// always have a claim, and [ClaimKind#INVITATION] has one until the first update.
  Optional<Claim> claim(ClaimKind topic);

  /// What to show beside the headline, given the line under it.
  List<Claim> totals(Claim line);

  /// Returns how the verdict ranks against the other topics.
  default Kind kind() {
    return claim(ClaimKind.VERDICT).orElseThrow().kind();
  }
}
