package hearsay.journal.spacetime;

import hearsay.base.text.Texts;
import hearsay.journal.event.NodeNames;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.SideNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// The sides of a network partition. The diagram starts a new band when they change.
///
/// @param given the names that a story gave to the sides, by their index
record PartitionSummary(List<Group> sides, Map<Integer, String> given) {
  static final PartitionSummary NONE = new PartitionSummary(List.of(), Map.of());

  private static final Texts TEXTS = Texts.of(PartitionSummary.class);

  /// The most sides, and the most nodes of a side, that are named.
  private static final int MAX_NAMED = 5;

  static PartitionSummary of(List<Group> groups, ClusterSnapshot snapshot) {
    var given = new HashMap<Integer, String>();
    groups.forEach(
        side -> SideNames.given(side, snapshot).ifPresent(it -> given.put(side.index(), it)));
    return groups.size() < 2 ? NONE : new PartitionSummary(List.copyOf(groups), Map.copyOf(given));
  }

  /// Whether each of the groups lies within a side of its own, as after a crash or a restart.
  boolean includes(List<Group> groups) {
    var matched =
        sides.stream()
            .filter(
                side -> groups.stream().anyMatch(it -> side.members().containsAll(it.members())));
    return matched.count() == groups.size();
  }

  /// Names the sides by their nodes, as in "America (n1 n4) | n2 n3", or counts them if there are
  /// many.
  String shortText(UnaryOperator<String> titles) {
    return sides.size() > MAX_NAMED
        ? TEXTS.get("partition.many", sides.size())
        : String.join(" | ", names(_ -> true, titles));
  }

  String text(UnaryOperator<String> titles) {
    if (sides.isEmpty() || sides.size() > MAX_NAMED) {
      return shortText(titles);
    }
    var sending =
        sides.stream()
            .map(Group::reachableFrom)
            .filter(it -> !it.isEmpty())
            .findFirst()
            .orElse(null);
    if (sending == null) {
      return TEXTS.get("partition", shortText(titles));
    }
    var receivers = names(side -> side.reachableFrom().containsAll(sending), titles);
    return TEXTS.get(
        "partition.one_way",
        shortText(titles),
        NodeNames.joinWithAnd(receivers),
        NodeNames.joinWithAnd(names(side -> sending.contains(side.index()), titles)),
        receivers.size());
  }

  private List<String> names(Predicate<Group> chosen, UnaryOperator<String> titles) {
    return sides.stream().filter(chosen).map(side -> name(side, titles)).toList();
  }

  private String name(Group side, UnaryOperator<String> titles) {
    var nodes = NodeNames.sorted(side.members()).stream().map(titles).toList();
    var gap = nodes.stream().anyMatch(it -> it.contains(" ")) ? ", " : " ";
    var list =
        nodes.size() > MAX_NAMED ? NodeNames.joinTruncated(nodes, 3) : String.join(gap, nodes);
    var name = given.get(side.index());
    return name == null ? list : name + " (" + list + ")";
  }
}
