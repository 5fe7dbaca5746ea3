package hearsay.ui.graph.group;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.Description;
import hearsay.journal.description.NumberText;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.text.SideNames;
import hearsay.ui.graph.geometry.Box;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The label texts for the sides of a partition.
public final class GroupText {
  private static final Texts TEXTS = Texts.of(GroupText.class);
  private static final Texts CART = Texts.of(GroupText.class, "cart");

  /// The number of node names that fit in a partition side's label.
  private static final int MAX_NAMED = 2;

  private static final double WIDTH_EM = 12.5;
  private static final double LINE_EM = 1.2;

  private GroupText() {}

  public static Box labelSize(List<Group> groups, double em) {
    var lines = groups.stream().allMatch(group -> oneWay(groups, group).isEmpty()) ? 2.6 : 3.6;
    return new Box(0, 0, WIDTH_EM * em, lines * LINE_EM * em);
  }

  public static String title(Group group) {
    return SideNames.title(ClusterSnapshot.EMPTY, group);
  }

  /// Names a side whose title gives its quorum, and mentions its one-way links.
  static String subtitle(ClusterSnapshot snapshot, Group group) {
    return title(group) + oneWay(snapshot.groups(), group);
  }

  /// Describes a partition side's values and one-way links. After the partition has healed,
  /// describes the updates that the side contributed instead.
  static String describe(ClusterSnapshot snapshot, Group group) {
    var reunion = snapshot.partitionMerge();
    if (reunion != null && addsUp(snapshot) && snapshot.groups().size() == 1) {
      return snapshot.names().in(contribution(reunion.contributedBy(group)));
    }
    return values(snapshot, group) + oneWay(snapshot.groups(), group);
  }

  private static boolean addsUp(ClusterSnapshot snapshot) {
    return switch (snapshot.rule().type()) {
      case PN -> snapshot.rule().hasAntiEntropy();
      case VERSIONED, CART, CUSTOM_COUNTER -> false;
    };
  }

  /// Describes how many nodes on a partition side agree with that side's most up-to-date node.
  static String values(ClusterSnapshot snapshot, Group group) {
    var nodes =
        group.members().stream()
            .flatMap(name -> snapshot.node(name).stream())
            .filter(node -> !node.isExternal() || node.hasKnownValue())
            .toList();
    var count = nodes.size();
    if (count == 0) {
      return "";
    }
    var front = nodes.stream().max(Comparator.comparing(NodeSnapshot::shownVersion)).orElseThrow();
    var value = Description.value(front, NumberText::of);
    var holding =
        snapshot.rule().type().isCounter()
            ? nodes.stream().filter(node -> node.shownValue().equals(front.shownValue())).count()
            : nodes.stream()
                .filter(node -> Description.value(node, NumberText::of).equals(value))
                .count();
    var texts = snapshot.rule().type().isCounter() ? TEXTS : CART;
    if (count == 1) {
      return texts.get("side.one", value);
    }
    if (holding == count) {
      return count == 2 ? texts.get("side.both", value) : texts.get("side.all", count, value);
    }
    return texts.get("side.some", count, holding, value);
  }

  private static String contribution(Map<String, Tally> operations) {
    if (operations.isEmpty()) {
      return TEXTS.get("brings.nothing");
    }
    if (operations.size() > MAX_NAMED) {
      return TEXTS.get("brings.many", operations.size());
    }
    var each =
        NodeNames.sorted(operations.keySet()).stream()
            .map(
                node ->
                    TEXTS.get(
                        "brings.of",
                        NodeNames.signed(operations.getOrDefault(node, Tally.ZERO)),
                        node))
            .collect(Collectors.joining(", "));
    return TEXTS.get("brings", each);
  }

  /// Names the partition sides that `group` can receive from but not send to, if any.
  private static String oneWay(Collection<Group> groups, Group group) {
    var heard =
        groups.stream()
            .filter(other -> group.reachableFrom().contains(other.index()))
            .filter(other -> !other.reachableFrom().contains(group.index()))
            .map(Group::letter)
            .toList();
    if (heard.isEmpty()) {
      return "";
    }
    return "\n"
        + (heard.size() > MAX_NAMED
            ? TEXTS.get("side.hears.many", heard.size())
            : TEXTS.get("side.hears", NodeNames.joinWithAnd(heard)));
  }
}
