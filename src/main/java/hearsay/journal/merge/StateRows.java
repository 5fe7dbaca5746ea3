package hearsay.journal.merge;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.description.Description;
import hearsay.journal.description.PrintedText;
import hearsay.journal.description.Replicas;
import hearsay.journal.merge.MergeTable.Cell;
import hearsay.journal.merge.MergeTable.Fate;
import hearsay.journal.merge.MergeTable.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Builds the table of a state without entries. The parts of its [Description], such as a
/// timestamp, a sibling or a dot, are kept if the result has them too.
record StateRows(Merge merge, Replicas replicas) {
  private static final Texts TEXTS = Texts.of(StateRows.class);
  private static final int MAX_PRINTED_CHARACTERS = 60;

  MergeTable table() {
    var merged = merge.result();
    var result = Row.result(TEXTS.get("row.merged"), parts(merged), SideRows.value(merged));
    var sides = merge.sides().stream().map(side -> row(side, result)).toList();
    var text = SideRows.had(sides, StateRows::words) + " " + TEXTS.get("merged", words(result));
    return new MergeTable(
        "", List.of(), sides, Optional.of(result), "", text, replicas.shortNames());
  }

  private Row row(Merge.Side side, Row result) {
    var cells = new ArrayList<Cell>();
    for (var part : parts(side.state())) {
      var fate = result.cells().contains(part) ? Fate.KEPT : Fate.DROPPED;
      cells.add(new Cell(part.text(), part.fate() == Fate.OPEN ? Fate.OPEN : fate));
    }
    return SideRows.row(merge, side, cells, SideRows.value(side.state()));
  }

  private Description describe(ReplicaState state) {
    return Description.of(state, null, replicas);
  }

  /// Returns the parts of a state. Those that a merge keeps or drops whole are [Fate#KEPT].
  private List<Cell> parts(ReplicaState state) {
    return describe(state).rows().stream().flatMap(StateRows::parts).toList();
  }

  private static Stream<Cell> parts(Description.Row row) {
    return switch (row.kind()) {
      case VERSION, TEXT ->
          Stream.of(new Cell(row.label(), row.brief().isEmpty() ? Fate.OPEN : Fate.KEPT));
      case SIBLING -> row.lines().stream().map(line -> new Cell(line, Fate.KEPT));
      case DOTS -> row.texts().stream().map(dot -> new Cell(row.brief() + " " + dot, Fate.KEPT));
      case PRINTED ->
          Stream.of(new Cell(PrintedText.line(row.content(), MAX_PRINTED_CHARACTERS), Fate.OPEN))
              .filter(it -> !it.text().isEmpty());
      case ENTRIES, BAR, WARNING, SEEN, DELIVERED, BUFFERED, OPERATION ->
          row.lines().stream().map(line -> new Cell(line, Fate.OPEN));
    };
  }

  /// The parts already have the names of the nodes, and a printed state is the user's own text.
  private static String words(Row row) {
    var parts = row.cells().stream().map(Cell::text).toList();
    return parts.isEmpty()
        ? row.value()
        : row.value() + " [" + ProcessNames.verbatim(String.join(", ", parts)) + "]";
  }
}
