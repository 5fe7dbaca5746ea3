package hearsay.ui.model.narration;

import hearsay.base.text.Texts;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import java.util.Comparator;

/// Describes a network partition by listing the counter value on each side.
final class PartitionStatus {
  private static final Texts TEXTS = Texts.of(PartitionStatus.class);

  /// The maximum number of partition sides listed in the status bar. If there are more sides, only
  /// their number is shown.
  private static final int MAX_LISTED_SIDES = 3;

  private PartitionStatus() {}

  /// Describes each side of a network partition. The cluster must have at least two sides.
  static String of(ClusterSnapshot snapshot) {
    var sides = snapshot.groups();
    var isUnknown = snapshot.external().mayBridge();
    if (sides.size() > MAX_LISTED_SIDES) {
      return TEXTS.get(
          isUnknown ? "verdict.bridged.many" : "verdict.partitioned.many", sides.size());
    }
    var parts =
        sides.stream()
            .sorted(Comparator.comparingInt(Group::index))
            .map(side -> describe(side, snapshot))
            .toList();
    return TEXTS.get(
        isUnknown ? "verdict.bridged" : "verdict.partitioned", String.join(", ", parts));
  }

  private static String describe(Group side, ClusterSnapshot snapshot) {
    var values =
        side.members().stream()
            .flatMap(name -> snapshot.node(name).stream())
            .map(node -> node.state().asCounterUnfinished().value())
            .distinct()
            .sorted()
            .map(NodeNames::number)
            .toList();
    return values.size() == 1
        ? TEXTS.get("verdict.side", side.letter(), values.getFirst())
        : TEXTS.get("verdict.side.range", side.letter(), values.getFirst(), values.getLast());
  }
}
