package hearsay.journal.merge;

import hearsay.journal.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.util.Optional;

/// What a picture shows of a heal. First the sides stay apart while they exchange their states.
/// Then they close up, and a table says what came of it. At most one of the components is present.
///
/// @param apart the snapshot before the heal, while its sides exchange their states
public record Recovery(Optional<ClusterSnapshot> apart, Optional<MergeTable> table) {
  /// How long a moving picture keeps the sides apart after their exchange, for reading their
  /// values.
  public static final Duration LINGER = Duration.ofMillis(900);

  public static final Recovery NONE = new Recovery(Optional.empty(), Optional.empty());

  /// Whether a heal is being shown, in either of its beats.
  public boolean exists() {
    return apart.isPresent() || table.isPresent();
  }
}
