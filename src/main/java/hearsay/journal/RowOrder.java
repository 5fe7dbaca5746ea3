package hearsay.journal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The user's arrangement of node rows in the space-time diagram. Unknown names are ignored, and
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

  private List<String> all(Collection<String> nodes) {
    var places = new HashMap<String, Integer>();
    order.forEach(node -> places.putIfAbsent(node, places.size()));
    var all = new ArrayList<>(nodes);
    all.sort(
        Comparator.comparing((String node) -> !pinned.contains(node))
            .thenComparing(node -> places.getOrDefault(node, Integer.MAX_VALUE)));
    return all;
  }

  /// Returns the visible nodes in top-to-bottom order.
  public List<String> shown(Collection<String> nodes) {
    return all(nodes).stream().filter(node -> !hidden.contains(node)).toList();
  }

  /// Moves a node to the given zero-based index among the visible rows. Pinned rows stay on top.
  public RowOrder moved(Collection<String> nodes, String node, int row) {
    var shown = shown(nodes);
    var from = shown.indexOf(node);
    if (from < 0) {
      return this;
    }
    var to = Math.clamp(row, 0, shown.size() - 1);
    var all = all(nodes);
    all.remove(node);
    if (to != from) {
      all.add(all.indexOf(shown.get(to)) + (to > from ? 1 : 0), node);
      return new RowOrder(all, pinned, hidden);
    }
    return this;
  }

  public RowOrder pinning(String node, boolean isPinned) {
    var others = new TreeSet<>(pinned);
    if (isPinned) {
      others.add(node);
    } else {
      others.remove(node);
    }
    return new RowOrder(order, others, hidden);
  }

  public RowOrder hiding(String node) {
    var more = new TreeSet<>(hidden);
    more.add(node);
    return new RowOrder(order, pinned, more);
  }

  public RowOrder only(Collection<String> nodes, Set<String> visible) {
    var others = new TreeSet<>(nodes);
    others.removeAll(visible);
    return new RowOrder(order, pinned, others);
  }

  public RowOrder showingAll() {
    return new RowOrder(order, pinned, Set.of());
  }
}
