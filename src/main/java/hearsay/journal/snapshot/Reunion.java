package hearsay.journal.snapshot;

import hearsay.crdt.Tally;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/// Groups that could not hear each other and now can. It ends with the next operation or start
/// after they agree, or the next cut.
///
/// @param sides as they were apart
/// @param brings PN: by the letter of a side, what only its nodes held, by the node that had
///   acknowledged it; sides that bring nothing are left out
public record Reunion(PVector<Group> sides, PMap<String, PMap<String, Tally>> brings) {
  /// After a link opened or closed.
  ///
  /// @param old null if there was none
  /// @param before the groups just before
  /// @param after the groups now, which are others
  static @Nullable Reunion next(
      @Nullable Reunion old, List<Group> before, List<Group> after, NodeFold nodes) {
    if (after.size() >= before.size()) {
      return after.size() == before.size() ? old : null;
    }
    // Three sides meet one after the other, although all links were healed at once.
    var sides = old == null ? apart(before) : old.sides();
    PMap<String, PMap<String, Tally>> brings = HashTreePMap.empty();
    for (var side : sides) {
      var others = sides.stream().filter(other -> !other.equals(side));
      var only =
          PnOperations.byNode(
              PnOperations.missing(
                  PnOperations.join(members(others, nodes)),
                  PnOperations.join(members(Stream.of(side), nodes))));
      brings = only.isEmpty() ? brings : brings.plus(side.letter(), HashTreePMap.from(only));
    }
    return new Reunion(sides, brings);
  }

  /// Who hears whom is over.
  private static PVector<Group> apart(List<Group> groups) {
    return TreePVector.from(
        groups.stream().map(group -> new Group(group.index(), group.members(), Set.of())).toList());
  }

  private static List<NodeSnapshot> members(Stream<Group> sides, NodeFold nodes) {
    return sides
        .flatMap(side -> side.members().stream())
        .map(nodes::get)
        .filter(Objects::nonNull)
        .toList();
  }

  /// What this side brings, by the node that had acknowledged it; empty if nothing.
  public Map<String, Tally> broughtBy(Group side) {
    return brings.getOrDefault(side.letter(), HashTreePMap.empty());
  }
}
