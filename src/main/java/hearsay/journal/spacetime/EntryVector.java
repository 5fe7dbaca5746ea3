package hearsay.journal.spacetime;

import hearsay.journal.causality.Timestamp;
import hearsay.journal.description.Entry;
import hearsay.journal.description.Replicas;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Writes the entries of a PN-counter with one place for each node, as in `(4, 7−1, 0)`.
final class EntryVector {
  private EntryVector() {}

  /// Whether a cluster's states and messages consist of a PN-counter's entries.
  static boolean suits(ClusterSnapshot cluster) {
    return switch (cluster.rule().type()) {
      case PN -> !cluster.rule().isOperationBased() && !cluster.isTraced();
      case VERSIONED, CART, CUSTOM_COUNTER -> false;
    };
  }

  /// Returns the vector, or empty for another rule, for too many nodes, or if a restarted node has
  /// an entry that no place could name.
  static Optional<String> of(
      ClusterSnapshot cluster, List<String> nodes, Function<Replicas, List<Entry>> entries) {
    if (!suits(cluster) || nodes.size() > Replicas.MAX_ROW_ENTRIES) {
      return Optional.empty();
    }
    var replicas = Replicas.of(cluster);
    var places = new ArrayList<>(Collections.nCopies(nodes.size(), "0"));
    for (var entry : entries.apply(replicas)) {
      int place = nodes.indexOf(entry.actor().name());
      if (place < 0 || replicas.isLaterIncarnation(entry.actor())) {
        return Optional.empty();
      }
      places.set(place, entry.cell().figure());
    }
    return Optional.of(Timestamp.text(places));
  }
}
