package hearsay.journal.merge;

import static java.util.stream.Collectors.joining;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.Description;
import hearsay.journal.description.NumberText;
import hearsay.journal.description.PrintedText;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.NodeNames;
import hearsay.journal.merge.MergeTable.Cell;
import hearsay.journal.merge.MergeTable.Fate;
import hearsay.journal.merge.MergeTable.Row;
import hearsay.journal.text.SideNames;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Builds the table of a state without entries. The parts of its [Description], such as a version,
/// a sibling or a dot, are kept if the result has them too.
record StateRows(Merge merge, Replicas replicas) {
  private static final Texts TEXTS = Texts.of(StateRows.class);
  private static final int MAX_PRINTED_CHARACTERS = 60;

  MergeTable table() {
    var isVersioned = describe(merge.sides().getFirst().state()).has(Description.Kind.VERSION);
    var result =
        new Row(
            TEXTS.get(isVersioned ? "row.version" : "row.merged"),
            Row.RESULT,
            merge.result().map(this::parts).orElse(List.of()),
            merge.result().map(StateRows::value).orElse(""));
    var sides = merge.sides().stream().map(side -> row(side, result)).toList();
    var had = sides.stream().map(it -> TEXTS.get("had", it.name(), words(it)));
    var sentences = new ArrayList<>(List.of(TEXTS.get("before", had.collect(joining("; ")))));
    sentences.add(
        merge.result().isEmpty()
            ? TEXTS.get("pending")
            : TEXTS.get(isVersioned ? "won" : "merged", words(result)));
    for (var side : sides) {
      side.cells().stream()
          .filter(it -> it.fate() == Fate.LOST)
          .forEach(it -> sentences.add(TEXTS.get("overwritten", side.name(), it.text())));
    }
    return new MergeTable(List.of(), sides, result, "", String.join(" ", sentences));
  }

  private Row row(Merge.Side side, Row result) {
    var cells = new ArrayList<Cell>();
    for (var part : parts(side.state())) {
      var fate = result.cells().contains(part) ? Fate.KEPT : Fate.DROPPED;
      var isOpen = part.fate() == Fate.OPEN || merge.result().isEmpty();
      cells.add(new Cell(part.text(), isOpen ? Fate.OPEN : fate));
    }
    var lost = merge.lost(side);
    if (!lost.equals(Tally.ZERO) && merge.result().isPresent()) {
      cells.add(new Cell(TEXTS.get("lost", NodeNames.signed(lost)), Fate.LOST));
    }
    return new Row(
        SideNames.alone(merge.before(), side.group()),
        side.group().index(),
        cells,
        value(side.state()));
  }

  /// A bare number could be taken for a part of the state.
  private static String value(ReplicaState state) {
    return Description.value(state, number -> TEXTS.get("value", NumberText.of(number)));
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
      case ENTRIES, BAR, PROGRESS, WARNING, SEEN, DELIVERED, BUFFERED, OPERATION ->
          row.lines().stream().map(line -> new Cell(line, Fate.OPEN));
    };
  }

  /// The parts already have the names of the nodes, and a printed state is the user's own text.
  private static String words(Row row) {
    var parts = row.cells().stream().filter(it -> it.fate() != Fate.LOST).map(Cell::text).toList();
    return parts.isEmpty()
        ? row.value()
        : row.value() + " [" + ProcessNames.verbatim(String.join(", ", parts)) + "]";
  }
}
