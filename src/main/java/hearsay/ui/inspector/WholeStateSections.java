package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.Update;
import hearsay.engine.crdt.WholeState;
import hearsay.journal.description.CartText;
import hearsay.journal.description.Description;
import hearsay.journal.description.ExpectedValue;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.NodeSnapshot;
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
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The sections about a node whose state is exchanged whole: its value beside the expected one, its
/// [Description], and the updates that it has seen.
///
/// @param last the node's latest state change, or null
record WholeStateSections(
    InspectionContext context, NodeSnapshot node, @Nullable LatestChange last) {
  private static final Texts RULE = Texts.of(WholeStateSections.class, "rule");
  private static final Texts CART = Texts.of(WholeStateSections.class, "cart");

  private static final int MAX_LISTED_UPDATES = 8;
  private static final long MILLI_NANOS = 1_000_000;

  List<Section> of(WholeState state) {
    var states = StateSections.of(context.snapshot());
    var title = state.rule().isCustom() ? RULE.get("state") : CART.get("basis");
    var described = StateSections.described(title, Description.of(node, states.replicas()));
    var sections =
        switch (state) {
          case CartState cart -> List.of(items(cart), described, updates(states));
          case CustomCounterState counter ->
              List.of(value(counter), described, totals(states.replicas()));
        };
    return sections.stream().filter(section -> !section.rows().isEmpty()).toList();
  }

  private Row valueRow(String label) {
    return Row.cells(Cell.quiet(label), Cell.strong(text(node.state())));
  }

  /// Returns the row with the value before the latest change, if that was another value.
  private Optional<Row> before() {
    return Optional.ofNullable(last)
        .filter(
            it -> it.after().equals(node.state()) && !text(it.before()).equals(text(it.after())))
        .map(it -> CART.get("was", text(it.before()), it.cause(context.snapshot())))
        .map(was -> Row.labelled(CART.get("before"), was));
  }

  private static String text(ReplicaState state) {
    return Description.value(state, InspectorFormat::number);
  }

  private Section items(CartState cart) {
    var rows = new ArrayList<>(List.of(valueRow(CART.get("items"))));
    before().ifPresent(rows::add);
    var expected = ExpectedCart.compare(context.snapshot(), cart);
    rows.add(Row.labelled(CART.get("expected"), CartNames.items(expected.items())));
    if (!expected.lost().isEmpty()) {
      rows.add(wrong(CART.get("lost"), CartNames.items(expected.lost())));
    }
    var unexpected = cart.items().stream().filter(it -> !expected.items().contains(it)).toList();
    if (!unexpected.isEmpty()) {
      rows.add(wrong(CART.get("unexpected"), CartNames.items(unexpected)));
    }
    rows.add(Row.labelled(CART.get("clock"), clock()));
    return Section.of(CART.get("cart"), SectionColumn.FACTS, rows);
  }

  private Section value(CustomCounterState counter) {
    var rows = new ArrayList<>(List.of(valueRow(RULE.get("value"))));
    var expected = ExpectedValue.of(context.snapshot(), counter, InspectorFormat::number);
    if (!expected.isMet()) {
      rows.add(wrong(RULE.get("should"), RULE.get("should.seen", expected.text())));
    }
    var made = context.snapshot().operations();
    var all = InspectorFormat.number(made.value());
    var hasSeenAll = PnOperations.missing(counter.history(), made.acknowledged()).isEmpty();
    rows.add(Row.labelled(RULE.get("total"), hasSeenAll ? all : RULE.get("total.unseen", all)));
    before().ifPresent(rows::add);
    return Section.of(RULE.get("counter"), SectionColumn.FACTS, rows);
  }

  private static Row wrong(String label, String text) {
    return Row.cells(Cell.quiet(label), new Cell(text, Tone.CUT));
  }

  private String clock() {
    var wallMillis = context.showing().wallNanos() / MILLI_NANOS;
    var millis =
        context.journal().clockMillis(context.snapshot(), wallMillis) + node.clockOffsetMillis();
    return CartNames.time(millis) + " · " + CartText.clockName(node.clockOffsetMillis());
  }

  /// Lists the cluster's latest updates, and marks those that the node has not seen.
  private Section updates(StateSections states) {
    var rows = new ArrayList<Row>();
    rows.add(Row.text(CART.get("history.seen", states.history(node.state()))));
    context.snapshot().cartLedger().entries().reversed().stream()
        .limit(MAX_LISTED_UPDATES)
        .forEach(entry -> rows.add(row(entry.update(), states.replicas())));
    var older = context.snapshot().operations().increments().longValue() - MAX_LISTED_UPDATES;
    if (older > 0) {
      rows.add(Row.text(CART.get("history.older", older)));
    }
    return Section.of(CART.get("history"), SectionColumn.UPDATES, rows);
  }

  private Row row(Update update, Replicas replicas) {
    var isSeen = update.isIn(node.state().history());
    var name = replicas.label(update.replica()) + "·" + update.number();
    var cells =
        List.of(
            Cell.ofNode(name, replicas.colour(update.replica())),
            Cell.of(CartNames.operation(update.operation())),
            Cell.quiet(CartNames.time(update.timeMillis())),
            Cell.quiet(isSeen ? "" : CART.get("history.unseen")));
    return new Row.Cells(cells, isSeen ? Row.Highlight.NONE : Row.Highlight.BEHIND, Selection.NONE);
  }

  /// Lists every replica that has made an update, and marks those with updates not seen here.
  private Section totals(Replicas replicas) {
    var history = node.state().history();
    var all = PnOperations.of(context.snapshot().operations().acknowledged()).merge(history);
    var rows = new ArrayList<Row>();
    for (var entry : replicas.entries(all)) {
      var seen = history.tally(entry.actor());
      var unseen = PnOperations.minus(all.tally(entry.actor()), seen);
      var note = unseen.equals(Tally.ZERO) ? "" : RULE.get("seen.not", NodeNames.signed(unseen));
      var highlight = note.isEmpty() ? Row.Highlight.NONE : Row.Highlight.BEHIND;
      rows.add(VectorSection.row(entry.label(), entry.colour(), seen, note, highlight));
    }
    rows.add(Row.text(RULE.get(rows.isEmpty() ? "seen.none" : "seen.note")));
    return Section.of(RULE.get("seen"), SectionColumn.VECTOR, rows);
  }
}
