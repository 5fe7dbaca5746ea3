package hearsay.journal.snapshot;

import hearsay.engine.crdt.PnCounter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A version vector by node: its updates are counted over all replica IDs that it has used.
///
/// @param counts the entries that are not zero, by node name
public record UpdateCounts(Map<String, Long> counts) {
  public UpdateCounts {
    var nonZero = new HashMap<>(counts);
    nonZero.values().removeIf(count -> count == 0);
    counts = Map.copyOf(nonZero);
  }

  /// Converts a counter in which each update adds one to its replica's entry.
  public static UpdateCounts of(PnCounter vector) {
    var counts = new HashMap<String, Long>();
    vector.forEach((replica, tally) -> counts.merge(replica.name(), tally.increments(), Long::sum));
    return new UpdateCounts(counts);
  }

  public long count(String node) {
    return counts.getOrDefault(node, 0L);
  }

  /// Returns the entries in the order of `nodes`.
  public List<Long> vector(List<String> nodes) {
    return nodes.stream().map(this::count).toList();
  }
}
