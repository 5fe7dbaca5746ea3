package hearsay.journal.sides;

import java.util.HashSet;
import java.util.Set;

/// One side of a partition: a strongly connected component of the running nodes.
///
/// @param index the group's number, shown as a letter. Numbers ascend from left to right, and
///   change only with the members, when a side divides, or by a `split`.
/// @param reachableFrom the indices of other groups that can reach this one over one-way links
public record Group(int index, Set<String> members, Set<Integer> reachableFrom) {
  public Group {
    members = Set.copyOf(members);
    reachableFrom = Set.copyOf(reachableFrom);
  }

  public Group with(String member) {
    var more = new HashSet<>(members);
    more.add(member);
    return new Group(index, more, reachableFrom);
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
