package hearsay.journal.snapshot;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Says which author has which colour. A node takes a colour with its first update, and no two
/// nodes have the same. Nodes are named by their display names.
///
/// @param owners for each colour the node that has it, or an empty string
public record AuthorColours(List<String> owners) {
  public static final int COUNT = 8;

  /// The colour of a node that has none of its own.
  public static final int NONE = -2;

  static final AuthorColours UNUSED = new AuthorColours(Collections.nCopies(COUNT, ""));

  private static final Pattern NUMBERED = Pattern.compile("\\D*(\\d{1,9})");

  public AuthorColours {
    owners = List.copyOf(owners);
    if (owners.size() != COUNT) {
      throw new IllegalArgumentException("there must be " + COUNT + " colours");
    }
  }

  /// Returns the colour that a node takes if it is free. n1 to n8 have distinct ones.
  public static int usual(String node) {
    var numbered = NUMBERED.matcher(node);
    return Math.floorMod(
        numbered.matches() ? Integer.parseInt(numbered.group(1)) - 1 : node.hashCode(), COUNT);
  }

  /// Returns a node's colour, or [#NONE]. If there are enough colours for all nodes, each shows its
  /// own before its first update.
  int of(String node, int nodeCount) {
    int owned = owners.indexOf(node);
    if (owned >= 0) {
      return owned;
    }
    return nodeCount <= COUNT && owners.get(usual(node)).isEmpty() ? usual(node) : NONE;
  }

  /// Gives an author a colour. If none is free, an author who is not `recent` gives one up.
  ///
  /// @param recent fewer than [#COUNT] other authors
  /// @param nodes those of the cluster, whose usual colours are taken last
  AuthorColours with(String author, List<String> recent, Collection<String> nodes) {
    if (owners.contains(author)) {
      return this;
    }
    var awaited = nodes.stream().map(AuthorColours::usual).collect(Collectors.toSet());
    var best =
        Comparator.<Integer, Boolean>comparing(it -> recent.contains(owners.get(it)))
            .thenComparing(it -> !owners.get(it).isEmpty())
            .thenComparing(it -> it != usual(author))
            .thenComparing(awaited::contains);
    var changed = new ArrayList<>(owners);
    changed.set(IntStream.range(0, COUNT).boxed().min(best).orElseThrow(), author);
    return new AuthorColours(changed);
  }
}
