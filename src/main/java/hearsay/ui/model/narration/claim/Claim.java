package hearsay.ui.model.narration.claim;

import java.util.List;
import java.util.Optional;

/// One statement in the status bar. A claim holds the facts that it states, so that it can be
/// checked against the snapshot.
public interface Claim {
  static Optional<Claim> when(boolean holds, Claim claim) {
    return holds ? Optional.of(claim) : Optional.empty();
  }

  /// Returns the statement in the current language.
  String text();

  /// Returns the nodes that the statement names, so that the graph can label them.
  default List<String> nodes() {
    return List.of();
  }

  /// Returns what the statement means as a headline.
  default Kind kind() {
    return Kind.REMARK;
  }
}
