package hearsay.journal.event;

import hearsay.engine.crdt.VersionedCounter;
import org.jspecify.annotations.Nullable;

/// The set of operations that a versioned counter state includes.
///
/// @param operations the operations known to be included
/// @param origin an earlier state whose operations are included but unknown, because that state was
///   evicted or not reported. [Lineages#resolve] adds them. Null if `operations` is complete.
public record Lineage(OperationSet operations, @Nullable Origin origin) {
  public static final Lineage EMPTY = new Lineage(OperationSet.EMPTY, null);

  public record Origin(String node, VersionedCounter state) {}

  Lineage plus(OperationSet more) {
    return new Lineage(operations.union(more), origin);
  }
}
