package hearsay.journal.merge;

import static java.util.stream.Collectors.joining;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.description.Description;
import hearsay.journal.description.NumberText;
import hearsay.journal.event.NodeNames;
import hearsay.journal.merge.MergeTable.Cell;
import hearsay.journal.merge.MergeTable.Row;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.SideNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Names the rows of the sides, for every kind of table.
final class SideRows {
  private static final Texts TEXTS = Texts.of(SideRows.class);

  /// The longest list of nodes. A side has only their number if short names would be longer.
  private static final int MAX_LIST_CHARACTERS = 20;

  private SideRows() {}

  /// While the partition lasts, its letters belong to the sides that are on the stage. Sides that
  /// have joined within it are named by their nodes, unless a story has named them.
  static Row row(Merge merge, Merge.Side side, List<Cell> cells, String value) {
    var before = merge.before();
    var group = side.group();
    var nodes = nodes(before, group);
    var title =
        merge.now().groups().size() == 1
            ? Optional.of(SideNames.title(before, group))
            : SideNames.given(group, before);
    var name = title.orElse(nodes);
    return new Row(name, name.equals(nodes) ? "" : nodes, group.index(), cells, value);
  }

  /// Returns "n1, n4, n5" or, for a larger side, "n1, n17…n30" or "15 nodes".
  private static String nodes(ClusterSnapshot before, Group side) {
    var all = NodeNames.sorted(before.nodes().keySet());
    var hasRanges = side.members().size() > NodeNames.MAX_NAMED && before.names().isEmpty();
    var runs = new ArrayList<List<String>>();
    for (var i = 0; i < all.size(); i++) {
      if (side.members().contains(all.get(i))) {
        if (!hasRanges || i == 0 || !side.members().contains(all.get(i - 1))) {
          runs.add(new ArrayList<>());
        }
        runs.getLast().add(before.names().name(all.get(i)));
      }
    }
    var list =
        runs.stream()
            .map(it -> it.size() > 2 ? it.getFirst() + "…" + it.getLast() : String.join(", ", it))
            .collect(joining(", "));
    list = list.length() > MAX_LIST_CHARACTERS ? before.shortNames().in(list) : list;
    return list.length() > MAX_LIST_CHARACTERS && side.members().size() > 1
        ? TEXTS.get("nodes", side.members().size())
        : list;
  }

  /// Returns "value 3", because a bare number could be taken for a part of the state.
  static String value(ReplicaState state) {
    return Description.value(state, number -> TEXTS.get("value", NumberText.of(number)));
  }

  /// Returns the sentence that says what each side had.
  static String had(List<Row> sides, Function<Row, String> state) {
    var had = sides.stream().map(it -> TEXTS.get("had", it.label(), state.apply(it)));
    return TEXTS.get("before", had.collect(joining("; ")));
  }
}
