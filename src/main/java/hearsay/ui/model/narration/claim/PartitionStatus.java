package hearsay.ui.model.narration.claim;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.merge.Recovery;
import hearsay.journal.merge.ShownSides;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.text.SideNames;
import java.util.Comparator;
import java.util.stream.Stream;

/// Describes a network partition by listing what each side shows.
public final class PartitionStatus {
  private static final Texts TEXTS = Texts.of(PartitionStatus.class);

  /// The maximum number of partition sides listed in the status bar. If there are more sides, only
  /// their number is shown.
  private static final int MAX_LISTED_SIDES = 3;

  private PartitionStatus() {}

  /// Describes each side of a network partition. The cluster must have at least two sides.
  public static String of(ClusterSnapshot snapshot, Recovery recovery) {
    var sides = snapshot.groups();
    var isUnknown = snapshot.external().mayBridge();
    if (sides.size() > MAX_LISTED_SIDES) {
      return TEXTS.get(
          isUnknown ? "verdict.bridged.many" : "verdict.partitioned.many", sides.size());
    }
    var parts =
        sides.stream()
            .sorted(Comparator.comparingInt(Group::index))
            .map(side -> describe(side, name(side, snapshot, recovery), snapshot))
            .toList();
    return TEXTS.get(
        isUnknown ? "verdict.bridged" : "verdict.partitioned", String.join(", ", parts));
  }

  private static String describe(Group side, String name, ClusterSnapshot snapshot) {
    var states =
        side.members().stream()
            .flatMap(member -> snapshot.node(member).stream())
            .map(NodeSnapshot::state);
    return switch (snapshot.rule().type()) {
      case PN, VERSIONED, CUSTOM_COUNTER -> describeCounters(name, states);
      case CART -> describeCarts(name, states);
    };
  }

  /// Sides that have joined keep their islands until they agree, so a letter would name only a
  /// part.
  private static String name(Group side, ClusterSnapshot snapshot, Recovery recovery) {
    return recovery
            .apart()
            .flatMap(before -> ShownSides.joined(before, snapshot))
            .filter(it -> it.joinedIn().containsValue(side))
            .isPresent()
        ? TEXTS.get("verdict.side.joined")
        : SideNames.brief(snapshot, side);
  }

  private static String describeCounters(String name, Stream<ReplicaState> states) {
    var values = states.map(RuleValue::number).distinct().sorted().map(NodeNames::number).toList();
    return values.size() == 1
        ? TEXTS.get("verdict.side", name, values.getFirst())
        : TEXTS.get("verdict.side.range", name, values.getFirst(), values.getLast());
  }

  private static String describeCarts(String name, Stream<ReplicaState> states) {
    var texts = Texts.of(PartitionStatus.class, "cart");
    var carts =
        states
            .flatMap(state -> ExpectedCart.cartOf(state).stream())
            .map(CartState::items)
            .distinct()
            .toList();
    return carts.size() == 1
        ? texts.get("side", name, CartNames.items(carts.getFirst()))
        : texts.get("side.mixed", name);
  }
}
