package hearsay.journal;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// A recording's arrangement of node rows in the space-time diagram. Unknown names are ignored, and
/// unlisted nodes come last.
///
/// @param order node names from top to bottom, or empty for the default order
/// @param pinned nodes that stay at the top
public record RowOrder(List<String> order, Set<String> pinned, Set<String> hidden) {
  public static final RowOrder DEFAULT = new RowOrder(List.of(), Set.of(), Set.of());

  public RowOrder {
    order = List.copyOf(order);
    pinned = sorted(pinned);
    hidden = sorted(hidden);
  }

  private static Set<String> sorted(Set<String> names) {
    return Collections.unmodifiableSet(new TreeSet<>(names));
  }

  /// Returns the visible nodes in top-to-bottom order.
  public List<String> shown(Collection<String> nodes) {
    var places = new HashMap<String, Integer>();
    order.forEach(node -> places.putIfAbsent(node, places.size()));
    var pinnedFirst =
        Comparator.comparing((String node) -> !pinned.contains(node))
            .thenComparing(node -> places.getOrDefault(node, Integer.MAX_VALUE));
    return nodes.stream().filter(node -> !hidden.contains(node)).sorted(pinnedFirst).toList();
  }

  public RowOrder showingAll() {
    return new RowOrder(order, pinned, Set.of());
  }
}
