package hearsay.ui.model.command;

import hearsay.cluster.link.Partitions.Cut;
import java.util.function.Supplier;

/// A network partition and its menu label.
///
/// @param search finds the links to cut, which is too slow in a large cluster to do for a menu
public record PartitionOffer(String name, Supplier<Cut> search) {
  /// Returns the cut for the nodes as they stand now.
  public Cut cut() {
    return search.get();
  }
}
