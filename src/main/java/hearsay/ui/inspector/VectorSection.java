package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.InspectorFormat;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.model.selection.Selection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The section that lists a PN-counter's entries, highlighting recently changed and stale ones.
final class VectorSection {
  private static final Texts TEXTS = Texts.of(VectorSection.class);

  private final ClusterSnapshot snapshot;
  private final Replicas replicas;
  private final String owner;
  private final @Nullable LatestChange last;
  private final List<Row> rows = new ArrayList<>();
  private final StringBuilder copy = new StringBuilder("actor\tincrements\tdecrements\n");

  private VectorSection(ClusterSnapshot snapshot, String owner, @Nullable LatestChange last) {
    this.snapshot = snapshot;
    this.replicas = Replicas.of(snapshot);
    this.owner = owner;
    this.last = last;
  }

  /// Builds the section for the node `owner`. `last` is the node's latest state change, or null.
  static Section of(
      String title,
      ClusterSnapshot snapshot,
      String owner,
      PnCounter state,
      @Nullable LatestChange last) {
    var section = new VectorSection(snapshot, owner, last);
    section.byName(state).forEach(section::addName);
    if (section.rows.isEmpty()) {
      section.rows.add(Row.text(TEXTS.get("vector.empty")));
    }
    section.rows.add(sum(state));
    snapshot
        .node(owner)
        .map(NodeSnapshot::writtenNanos)
        .ifPresent(nanos -> section.rows.add(PayloadSection.timestampRow(nanos)));
    return new Section(title, section.copy.toString(), SectionColumn.VECTOR, section.rows);
  }

  private static Row sum(PnCounter state) {
    var decrements = state.version().subtract(state.value()).shiftRight(1);
    var increments = state.version().subtract(decrements);
    return Row.text(
        TEXTS.get(
            "vector.sum",
            InspectorFormat.number(state.value()),
            InspectorFormat.number(increments),
            InspectorFormat.number(decrements),
            InspectorFormat.number(state.version())));
  }

  /// Groups counter entries by node name, adding zeros for nodes whose updates have not arrived.
  private Map<String, Map<ActorId, Tally>> byName(PnCounter state) {
    var byName = new TreeMap<String, Map<ActorId, Tally>>(NodeNames.ORDER);
    state.forEach((actor, tally) -> put(byName, actor, tally));
    for (var node : snapshot.nodes().values()) {
      if (!own(node, node.actor()).equals(Tally.ZERO)
          && state.tally(node.actor()).equals(Tally.ZERO)) {
        put(byName, node.actor(), Tally.ZERO);
      }
    }
    return byName;
  }

  private static void put(Map<String, Map<ActorId, Tally>> byName, ActorId actor, Tally tally) {
    byName.computeIfAbsent(actor.name(), name -> new TreeMap<>()).put(actor, tally);
  }

  private void addName(String name, Map<ActorId, Tally> entries) {
    if (entries.size() == 1) {
      entries.forEach((actor, tally) -> add(replicas.label(actor), actor, tally));
      return;
    }
    rows.add(
        Row.cells(
            Cell.ofNode(NodeNames.printable(name), snapshot.colour(name)),
            Cell.of(""),
            Cell.of(""),
            Cell.quiet(TEXTS.get("vector.incarnations", entries.size()))));
    entries.forEach(
        (actor, tally) -> add(" " + InspectorFormat.actor(actor, replicas), actor, tally));
  }

  private void add(String label, ActorId actor, Tally tally) {
    copy.append("%s\t%d\t%d%n".formatted(actor, tally.increments(), tally.decrements()));
    var behind = behind(actor, tally);
    var changed = changed(actor, tally);
    var highlight =
        !behind.isEmpty()
            ? Row.Highlight.BEHIND
            : changed.isEmpty() ? Row.Highlight.NONE : Row.Highlight.CHANGED;
    rows.add(
        row(label, replicas.colour(actor), tally, behind.isEmpty() ? changed : behind, highlight));
  }

  /// Returns the row of one entry, in the columns of [SectionColumn#VECTOR].
  static Row row(String label, int colour, Tally tally, String note, Row.Highlight highlight) {
    var cells =
        List.of(
            Cell.ofNode(label, colour),
            Cell.of(InspectorFormat.plus(tally.increments())),
            Cell.quiet(InspectorFormat.minus(tally.decrements())),
            Cell.quiet(note));
    return new Row.Cells(cells, highlight, Selection.NONE);
  }

  /// Returns a note with the actual totals of `actor`, or an empty string if `known` is up to date.
  private String behind(ActorId actor, Tally known) {
    var node = snapshot.nodes().get(actor.name());
    if (node == null || node.name().equals(owner)) {
      return "";
    }
    var own = own(node, actor);
    return known.covers(own)
        ? ""
        : TEXTS.get(
            node.isRunning() ? "vector.says" : "vector.said",
            node.name(),
            differingTotals(own, known));
  }

  /// Describes how the last state change affected the counter entry of `actor`; empty if it did
  /// not.
  private String changed(ActorId actor, Tally now) {
    if (last == null) {
      return "";
    }
    var old = last.before().history().tally(actor);
    // The change may be newer than the displayed state.
    if (old.equals(now) || !last.after().history().tally(actor).equals(now)) {
      return "";
    }
    return old.equals(Tally.ZERO)
        ? TEXTS.get("vector.new", last.cause(snapshot))
        : TEXTS.get("vector.was", differingTotals(old, now), last.cause(snapshot));
  }

  private static Tally own(NodeSnapshot node, ActorId actor) {
    return node.state().history().tally(actor);
  }

  /// Formats the increments and decrements of `tally`. Either total is omitted if it is the same in
  /// `tally` and `beside`.
  private static String differingTotals(Tally tally, Tally beside) {
    if (tally.decrements() == beside.decrements()) {
      return InspectorFormat.grouped(tally.increments());
    }
    return tally.increments() == beside.increments()
        ? InspectorFormat.minus(tally.decrements())
        : InspectorFormat.tally(tally);
  }
}
