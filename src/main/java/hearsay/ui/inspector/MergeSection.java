package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.InjectedBug;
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
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/// The section that compares two nodes' states and previews their merge.
final class MergeSection {
  private static final Texts TEXTS = Texts.of(MergeSection.class);

  private static final Comparator<ActorId> ORDER =
      Comparator.comparing(ActorId::name, NodeNames.ORDER).thenComparing(Comparator.naturalOrder());

  private record Pair(ReplicaState one, ReplicaState other) {}

  private MergeSection() {}

  static List<Section> all(ClusterSnapshot snapshot, NodeSnapshot one, NodeSnapshot other) {
    var operations = OperationSections.of(snapshot);
    if (operations.isPresent()) {
      return List.of(operations.get().comparison(title(one.name(), other.name()), one, other));
    }
    return one.state() instanceof WholeState
        ? StateSections.of(snapshot).comparison(title(one.name(), other.name()), one, other)
        : List.of(of(snapshot, one, other, snapshot.environment().bug()));
  }

  /// Compares two nodes that run a built-in counter.
  static Section of(
      ClusterSnapshot snapshot, NodeSnapshot one, NodeSnapshot other, InjectedBug bug) {
    var title = title(one.name(), other.name());
    return switch (new Pair(one.state(), other.state())) {
      case Pair(PnCounter mine, PnCounter theirs) ->
          merge(
              one.name(),
              mine,
              other.name(),
              theirs,
              outcome(one, other, bug),
              Replicas.of(snapshot));
      case Pair(VersionedCounter mine, VersionedCounter theirs) ->
          adoption(one.name(), mine, other.name(), theirs);
      case Pair(PnCounter _, _),
          Pair(VersionedCounter _, _),
          Pair(CartState _, _),
          Pair(CustomCounterState _, _) ->
          Section.of(title, Row.text(TEXTS.get("compare.rules")));
    };
  }

  private static String title(String one, String other) {
    return TEXTS.get("compare", one, other);
  }

  private static Section merge(
      String one,
      PnCounter mine,
      String other,
      PnCounter theirs,
      String outcome,
      Replicas replicas) {
    var actors = new TreeSet<>(ORDER);
    mine.forEach((actor, tally) -> actors.add(actor));
    theirs.forEach((actor, tally) -> actors.add(actor));
    var rows = new ArrayList<Row>();
    rows.add(header(one, other));

    var isNameEnough = actors.stream().map(ActorId::name).distinct().count() == actors.size();
    for (var actor : actors) {
      var label = isNameEnough ? replicas.label(actor) : InspectorFormat.actor(actor, replicas);
      rows.add(
          row(Cell.ofNode(label, replicas.colour(actor)), mine.tally(actor), theirs.tally(actor)));
    }
    rows.add(Row.text(outcome));
    return Section.of(title(one, other), SectionColumn.MERGE, rows);
  }

  private static Row header(String one, String other) {
    return Row.cells(
        Cell.quiet(""),
        Cell.quiet(one),
        Cell.quiet(""),
        Cell.quiet(""),
        Cell.quiet(other),
        Cell.quiet(""),
        Cell.quiet(TEXTS.get("compare.max")),
        Cell.quiet(""));
  }

  private static Row row(Cell label, Tally mine, Tally theirs) {
    var max = mine.max(theirs);
    var cells =
        List.of(
            label,
            cell(InspectorFormat.plus(mine.increments()), mine.increments() > theirs.increments()),
            cell(InspectorFormat.minus(mine.decrements()), mine.decrements() > theirs.decrements()),
            Cell.quiet(winner(mine, theirs)),
            cell(
                InspectorFormat.plus(theirs.increments()), theirs.increments() > mine.increments()),
            cell(
                InspectorFormat.minus(theirs.decrements()),
                theirs.decrements() > mine.decrements()),
            Cell.strong(InspectorFormat.plus(max.increments())),
            Cell.strong(InspectorFormat.minus(max.decrements())));
    var highlight = mine.equals(theirs) ? Row.Highlight.NONE : Row.Highlight.CHANGED;
    return new Row.Cells(cells, highlight, Selection.NONE);
  }

  private static Cell cell(String text, boolean isWinner) {
    return isWinner ? Cell.strong(text) : Cell.quiet(text);
  }

  private static String winner(Tally mine, Tally theirs) {
    if (mine.equals(theirs)) {
      return "=";
    }
    return mine.covers(theirs) ? "◀" : theirs.covers(mine) ? "▶" : "◀▶";
  }

  private static String outcome(NodeSnapshot one, NodeSnapshot other, InjectedBug bug) {
    var mine = one.buggyState();
    var theirs = other.buggyState();
    var correct = mine.counter().merge(theirs.counter());
    var actual = mine.merge(theirs, bug).counter();
    return bug.affectsMerge() && !actual.equals(correct)
        ? TEXTS.get(
            "compare.mistaken",
            one.name(),
            InspectorFormat.number(actual.value()),
            other.name(),
            InspectorFormat.number(correct.value()))
        : verdict(one.name(), mine.counter(), other.name(), theirs.counter(), correct);
  }

  private static String verdict(
      String one, PnCounter mine, String other, PnCounter theirs, PnCounter merged) {
    if (mine.equals(theirs)) {
      return TEXTS.get("compare.equal");
    }
    var result = InspectorFormat.number(merged.value());
    if (mine.covers(theirs)) {
      return TEXTS.get("compare.covers", one, other, result);
    }
    return theirs.covers(mine)
        ? TEXTS.get("compare.covers", other, one, result)
        : TEXTS.get("compare.each", result);
  }

  private static Section adoption(
      String one, VersionedCounter mine, String other, VersionedCounter theirs) {
    var rows =
        List.of(
            Row.cells(Cell.quiet(""), Cell.quiet(one), Cell.quiet(other)),
            sides(TEXTS.get("state.version"), mine.version(), theirs.version()),
            sides(TEXTS.get("state.counter"), mine.value(), theirs.value()),
            Row.text(adopted(one, mine, other, theirs)));
    return Section.of(title(one, other), SectionColumn.TWO_VALUES, rows);
  }

  private static Row sides(String what, BigInteger mine, BigInteger theirs) {
    return Row.cells(
        Cell.quiet(what),
        Cell.of(InspectorFormat.number(mine)),
        Cell.of(InspectorFormat.number(theirs)));
  }

  private static String adopted(
      String one, VersionedCounter mine, String other, VersionedCounter theirs) {
    if (mine.adopts(theirs)) {
      return takesOver(one, mine, other, theirs);
    }
    if (theirs.adopts(mine)) {
      return takesOver(other, theirs, one, mine);
    }
    return mine.equals(theirs) ? TEXTS.get("compare.same") : TEXTS.get("compare.stuck");
  }

  private static String takesOver(
      String loser, VersionedCounter old, String winner, VersionedCounter adopted) {
    return TEXTS.get(
        "compare.adopts",
        loser,
        InspectorFormat.number(adopted.version()),
        winner,
        InspectorFormat.number(adopted.value()),
        InspectorFormat.number(old.value()));
  }
}
