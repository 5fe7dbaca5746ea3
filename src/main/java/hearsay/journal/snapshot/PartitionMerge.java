package hearsay.journal.snapshot;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.JournalEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/// The merge of the sides of a healed partition. A merge ends when the next partition occurs. Once
/// all nodes agree, it also ends when an operation is applied or a node starts.
///
/// @param contributions the PN-counter updates that each side contributes, keyed by side letter and
///   then by origin node. An update that several sides have is credited to the side of its origin
///   node if possible, and otherwise to the first side that has it.
public record PartitionMerge(
    PVector<Group> sides, PMap<String, PMap<String, Tally>> contributions) {
  /// Returns the merge that is in progress once the partition sides have changed, or null if none
  /// is.
  static @Nullable PartitionMerge next(
      @Nullable PartitionMerge old, List<Group> before, List<Group> after, NodeFold nodes) {
    if (after.size() >= before.size()) {
      return after.size() == before.size() ? old : null;
    }
    // Links heal one event at a time, so keep the original sides.
    var sides = old == null ? apart(before) : old.sides();
    var held = sides.stream().map(side -> PnOperations.join(members(side, nodes))).toList();
    var credited = common(held);
    PMap<String, PMap<String, Tally>> contributions = HashTreePMap.empty();
    for (var isOwnOnly : List.of(true, false)) {
      for (var i = 0; i < sides.size(); i++) {
        var side = sides.get(i);
        var state = isOwnOnly ? originatedBy(side, held.get(i)) : held.get(i);
        var updates = new HashMap<>(PnOperations.byNode(PnOperations.missing(credited, state)));
        if (!updates.isEmpty()) {
          contributions
              .getOrDefault(side.letter(), HashTreePMap.empty())
              .forEach((node, own) -> updates.merge(node, own, PnOperations::plus));
          contributions = contributions.plus(side.letter(), HashTreePMap.from(updates));
          credited = credited.merge(state);
        }
      }
    }
    return new PartitionMerge(sides, contributions);
  }

  /// Whether the node was on one of the sides. External nodes need none.
  boolean includes(NodeSnapshot node) {
    return node.isExternal()
        || sides.stream().anyMatch(side -> side.members().contains(node.name()));
  }

  /// Credits an operation to its node's partition side, or returns null if the node is on no side.
  @Nullable PartitionMerge after(JournalEvent.OperationsApplied operation) {
    var counted = new Tally(operation.increments(), operation.decrements());
    for (var side : sides) {
      if (side.members().contains(operation.node())) {
        var brought = HashTreePMap.from(contributedBy(side));
        var all = PnOperations.plus(brought.getOrDefault(operation.node(), Tally.ZERO), counted);
        return new PartitionMerge(
            sides, contributions.plus(side.letter(), brought.plus(operation.node(), all)));
      }
    }
    return null;
  }

  private static PVector<Group> apart(List<Group> groups) {
    return TreePVector.from(
        groups.stream().map(group -> new Group(group.index(), group.members(), Set.of())).toList());
  }

  private static PnCounter originatedBy(Group side, PnCounter held) {
    var own = new TreeMap<ActorId, Tally>();
    held.forEach(
        (actor, tally) -> {
          if (side.members().contains(actor.name())) {
            own.put(actor, tally);
          }
        });
    return PnOperations.of(own);
  }

  private static PnCounter common(List<PnCounter> held) {
    var least = new TreeMap<ActorId, Tally>();
    held.getFirst().forEach(least::put);
    for (var state : held) {
      least.replaceAll(
          (actor, tally) ->
              PnOperations.minus(tally, PnOperations.minus(tally, state.tally(actor))));
    }
    return PnOperations.of(least);
  }

  private static List<NodeSnapshot> members(Group side, NodeFold nodes) {
    return side.members().stream().map(nodes::get).filter(Objects::nonNull).toList();
  }

  /// Returns the updates that a partition side contributes, keyed by the acknowledging node.
  public Map<String, Tally> contributedBy(Group side) {
    return contributions.getOrDefault(side.letter(), HashTreePMap.empty());
  }
}
