package hearsay.ui.model.selection;

import hearsay.journal.event.NodeNames;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Node search by partial name.
public final class NodeFinder {
  private static final int NO_MATCH = 3;

  private NodeFinder() {}

  /// Finds the nodes whose name or title contains the text, ignoring case. Exact matches come
  /// first, followed by prefix matches, and each group is in natural order. The text "3" counts as
  /// an exact match for "n3". Empty text matches nothing.
  public static List<String> find(
      Collection<String> nodes, UnaryOperator<String> title, String text) {
    var wanted = text.strip().toLowerCase(Locale.ROOT);
    return wanted.isEmpty()
        ? List.of()
        : NodeNames.sorted(nodes).stream()
            .filter(node -> distance(node, title.apply(node), wanted) < NO_MATCH)
            .sorted(Comparator.comparingInt(node -> distance(node, title.apply(node), wanted)))
            .toList();
  }

  private static int distance(String node, String title, String wanted) {
    return Stream.of(node, title)
        .map(name -> name.toLowerCase(Locale.ROOT))
        .mapToInt(
            name ->
                name.equals(wanted) || name.equals("n" + wanted)
                    ? 0
                    : name.startsWith(wanted) || name.startsWith("n" + wanted)
                        ? 1
                        : name.contains(wanted) ? 2 : NO_MATCH)
        .min()
        .orElse(NO_MATCH);
  }
}
