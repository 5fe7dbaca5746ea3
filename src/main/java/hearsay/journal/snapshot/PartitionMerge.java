package hearsay.journal.snapshot;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.JournalEvent;
import java.util.List;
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
/// @param contributions the PN-counter updates that a side has and another lacks, keyed by side
///   letter and then by origin node; empty if there is nothing to merge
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
    var common = common(held);
    PMap<String, PMap<String, Tally>> contributions = HashTreePMap.empty();
    for (var i = 0; i < sides.size(); i++) {
      var updates = PnOperations.byNode(PnOperations.missing(common, held.get(i)));
      if (!updates.isEmpty()) {
        contributions = contributions.plus(sides.get(i).letter(), HashTreePMap.from(updates));
      }
    }
    return new PartitionMerge(sides, contributions);
  }

  /// Credits an operation to its node's partition side, or returns null if the node is on no side.
  @Nullable PartitionMerge after(JournalEvent.OperationsApplied operation) {
    var counted = new Tally(operation.increments(), operation.decrements());
    for (var side : sides) {
      if (side.members().contains(operation.node())) {
        var brought = contributions.getOrDefault(side.letter(), HashTreePMap.empty());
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
}
