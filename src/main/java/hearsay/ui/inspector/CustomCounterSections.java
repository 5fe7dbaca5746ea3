package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.CustomState;
import hearsay.journal.description.Entry;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.InspectorFormat;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.inspector.content.Tone;
import hearsay.ui.model.selection.Selection;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The sections about a node that runs a user's own counter: its value, its state, and the updates
/// that it has seen.
record CustomCounterSections(ClusterSnapshot snapshot, CustomCounterState counter) {
  private static final Texts RULE = Texts.of(CustomCounterSections.class, "rule");
  private static final Texts CART = Texts.of(CustomCounterSections.class, "cart");

  /// @param last the node's latest state change, or null
  List<Section> all(@Nullable StateChange last) {
    return List.of(value(last), new CustomSections(snapshot).state(counter), updates());
  }

  private Section value(@Nullable StateChange last) {
    var rows = new ArrayList<Row>();
    var value = InspectorFormat.number(counter.value());
    rows.add(Row.cells(Cell.quiet(RULE.get("value")), Cell.strong(value)));
    var total = counter.history().value();
    if (!total.equals(counter.value())) {
      var text = RULE.get("should.seen", InspectorFormat.number(total));
      rows.add(Row.cells(Cell.quiet(RULE.get("should")), new Cell(text, Tone.CUT)));
    }
    var all = InspectorFormat.number(snapshot.operations().value());
    var unseen = PnOperations.missing(counter.history(), snapshot.operations().acknowledged());
    rows.add(
        Row.labelled(RULE.get("total"), unseen.isEmpty() ? all : RULE.get("total.unseen", all)));
    if (last != null && last.after().equals(counter)) {
      CustomState.of(snapshot, last.before(), InspectorFormat::number)
          .map(CustomState::value)
          .filter(before -> !before.equals(value))
          .map(before -> CART.get("was", before, last.cause(snapshot)))
          .ifPresent(was -> rows.add(Row.labelled(CART.get("before"), was)));
    }
    return Section.of(RULE.get("counter"), SectionColumn.FACTS, rows);
  }

  /// Lists every replica that has made an update, and marks those with updates not seen here.
  private Section updates() {
    var all = PnOperations.of(snapshot.operations().acknowledged()).merge(counter.history());
    var rows = new ArrayList<Row>();
    Replicas.of(snapshot).entries(all).stream().map(this::row).forEach(rows::add);
    rows.add(Row.text(RULE.get(rows.isEmpty() ? "seen.none" : "seen.note")));
    return Section.of(RULE.get("seen"), SectionColumn.VECTOR, rows);
  }

  private Row row(Entry made) {
    var seen = counter.history().tally(made.actor());
    var unseen = PnOperations.minus(new Tally(made.increments(), made.decrements()), seen);
    var isBehind = !unseen.equals(Tally.ZERO);
    var cells =
        List.of(
            Cell.ofNode(made.label(), made.actor().name()),
            Cell.of(InspectorFormat.plus(seen.increments())),
            Cell.quiet(InspectorFormat.minus(seen.decrements())),
            Cell.quiet(isBehind ? RULE.get("seen.not", NodeNames.signed(unseen)) : ""));
    return new Row.Cells(
        cells, isBehind ? Row.Highlight.BEHIND : Row.Highlight.NONE, Selection.NONE);
  }
}
