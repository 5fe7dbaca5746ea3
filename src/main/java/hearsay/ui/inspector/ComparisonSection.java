package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.DataType;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.description.Description;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.model.selection.Selection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The section that compares two clusters node by node, showing states and missing updates.
final class ComparisonSection {
  private static final Texts TEXTS = Texts.of(ComparisonSection.class);
  private static final Texts CART = Texts.of(ComparisonSection.class, "cart");

  private ComparisonSection() {}

  static Section of(
      ClusterSnapshot here, ClusterSnapshot there, String hereName, String thereName) {
    var names = new HashSet<>(here.nodes().keySet());
    names.addAll(there.nodes().keySet());
    var rows = new ArrayList<Row>();
    rows.add(
        Row.cells(Cell.quiet(""), Cell.quiet(hereName), Cell.quiet(thereName), Cell.quiet("")));
    // Double-counted operations must not be reported as missing from the other cluster.
    var isInflated =
        Stream.of(here, there)
            .anyMatch(side ->
                side.environment().bug() == InjectedBug.ADDITION || !side.rule().hasAntiEntropy());
    for (var name : NodeNames.sorted(names)) {
      var one = here.node(name).orElse(null);
      var other = there.node(name).orElse(null);
      var missing = isInflated ? "" : missingText(one, other);
      if (!stateText(one).equals(stateText(other)) || !missing.isEmpty()) {
        rows.add(row(name, (one == null ? there : here).displayName(name), one, other, missing));
      }
    }
    var same = names.size() - (rows.size() - 1);
    if (rows.size() == 1) {
      return Section.of(TEXTS.get("beside"), Row.text(TEXTS.get("beside.same")));
    }
    if (same > 0) {
      rows.add(Row.text(TEXTS.get("beside.others", same)));
    }
    return Section.of(
        TEXTS.get("beside"),
        here.rule().type().isCounter() ? SectionColumn.COMPARISON : SectionColumn.COMPARED_CARTS,
        rows);
  }

  private static Row row(
      String name,
      String title,
      @Nullable NodeSnapshot one,
      @Nullable NodeSnapshot other,
      String missing) {
    var cells =
        List.of(
            Cell.of(NodeNames.printable(title)),
            Cell.of(stateText(one)),
            Cell.of(stateText(other)),
            Cell.quiet(missing));
    return new Row.Cells(cells, Row.Highlight.CHANGED, new Selection.Node(name));
  }

  private static String stateText(@Nullable NodeSnapshot node) {
    if (node == null) {
      return "–";
    } else if (node.isDown()) {
      return TEXTS.get("node.crashed");
    }
    var shown = Description.value(node, NodeNames::number);
    return TEXTS.get("beside.says", shown, NodeNames.number(node.shownVersion()));
  }

  private static String missingText(@Nullable NodeSnapshot one, @Nullable NodeSnapshot other) {
    if (one == null || other == null || one.isDown() || other.isDown()) {
      return "";
    }
    var here = missing(one.state(), other.state());
    var there = missing(other.state(), one.state());
    var type = one.state().rule().type();
    if (here.equals(Tally.ZERO)) {
      return there.equals(Tally.ZERO) ? "" : TEXTS.get("beside.there", updates(type, there));
    }
    return there.equals(Tally.ZERO)
        ? TEXTS.get("beside.here", updates(type, here))
        : TEXTS.get("beside.both", updates(type, here), updates(type, there));
  }

  private static String updates(DataType type, Tally tally) {
    return switch (type) {
      case PN, VERSIONED, CUSTOM_COUNTER -> NodeNames.signed(tally);
      case CART -> CART.get("updates", tally.increments());
    };
  }

  /// Returns the operations in `other` that `one` is missing. Counter entries are matched by node
  /// name, because replica IDs differ between the two compared clusters.
  private static Tally missing(ReplicaState one, ReplicaState other) {
    if (!one.rule().type().hasHistory() || !other.rule().type().hasHistory()) {
      return Tally.ZERO;
    }
    var own = byName(one.history());
    return byName(other.history()).entrySet().stream()
        .map(entry ->
            PnOperations.minus(entry.getValue(), own.getOrDefault(entry.getKey(), Tally.ZERO)))
        .reduce(Tally.ZERO, PnOperations::plus);
  }

  private static Map<String, Tally> byName(PnCounter counter) {
    var sums = new HashMap<String, Tally>();
    counter.forEach((actor, tally) -> sums.merge(actor.name(), tally, PnOperations::plus));
    return sums;
  }
}
