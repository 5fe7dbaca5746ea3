package hearsay.journal.snapshot;

import hearsay.base.text.ProcessNames;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// One side of a partition: a strongly connected component of the running nodes.
///
/// @param index the group's number, shown as a letter; it changes only with the members or by a
///   `split`
/// @param reachableFrom the indices of other groups that can reach this one over one-way links
public record Group(int index, Set<String> members, Set<Integer> reachableFrom) {
  public Group {
    members = Set.copyOf(members);
    reachableFrom = Set.copyOf(reachableFrom);
  }

  Group with(String member) {
    var more = new HashSet<>(members);
    more.add(member);
    return new Group(index, more, reachableFrom);
  }

  /// Returns the name that a story gave to this present or former side, ready for display.
  ///
  /// A name belongs to the nodes that were listed after it. A side has the name if it holds all of
  /// them that are running, and no other node that was there at the time.
  public Optional<String> givenName(ClusterSnapshot snapshot) {
    var names = snapshot.environment().sideNames();
    if (names == null) {
      return Optional.empty();
    }
    var held =
        members.stream().flatMap(node -> Stream.ofNullable(names.get(node))).distinct().toList();
    if (held.size() != 1 || held.getFirst().isEmpty()) {
      return Optional.empty();
    }
    var name = held.getFirst();
    boolean isWhole =
        snapshot.running().stream()
            .map(NodeSnapshot::name)
            .allMatch(node -> members.contains(node) || !name.equals(names.get(node)));
    return isWhole ? Optional.of(ProcessNames.displayed(name)) : Optional.empty();
  }

  public String letter() {
    return letter(index);
  }

  /// Converts a non-negative group index to A … Z, AA, AB and so on.
  public static String letter(int index) {
    var text = new StringBuilder();
    for (int rest = index; rest >= 0; rest = rest / 26 - 1) {
      text.insert(0, (char) ('A' + rest % 26));
    }
    return text.toString();
  }
}
