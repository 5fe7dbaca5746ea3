package hearsay.journal.merge;

import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.journal.description.Description;
import hearsay.journal.description.Replicas;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The states of the sides before a heal and the result of their merge, in the current language.
///
/// @param caption says what the `columns` count; empty if there are none
/// @param columns the headings of entries that add up to the value; empty for any other state,
///   whose cells are not aligned
/// @param sides in the order in which their islands stood
/// @param result empty in a table without rows
/// @param note one line beneath the rows, or empty
/// @param text the same merge in words, for *Why?* and screen readers
public record MergeTable(
    String caption,
    List<Column> columns,
    List<Row> sides,
    Optional<Row> result,
    String note,
    String text,
    ShortNames names) {
  public MergeTable {
    columns = List.copyOf(columns);
    sides = List.copyOf(sides);
  }

  /// The increments or the decrements of one entry, or the sum of several.
  ///
  /// @param colour the index of a node colour, or [Description.Cell#NEUTRAL]
  /// @param owner the node whose entry it is; empty for a sum
  /// @param counts the count on each side
  public record Column(
      String label, int colour, boolean isSubtracted, String owner, List<BigInteger> counts) {
    public Column {
      counts = List.copyOf(counts);
    }

    public boolean differs() {
      return counts.stream().distinct().count() > 1;
    }

    /// Returns "max(0, 1) = 1 for n2". Digit grouping would make the commas ambiguous.
    public String formula() {
      var arguments = counts.stream().map(BigInteger::toString).collect(Collectors.joining(", "));
      return Texts.of(MergeTable.class)
          .get(
              isSubtracted ? "decrements" : "increments",
              label,
              "max(" + arguments + ") = " + Collections.max(counts));
    }
  }

  /// A side or the result.
  ///
  /// @param nodes the side's nodes; empty for the result, and if they are the `name`
  /// @param side the index of the side, or [#RESULT]
  /// @param value empty if the sides cannot agree on one, or if it is wrong. The cells then take
  ///   its place
  public record Row(String name, String nodes, int side, List<Cell> cells, String value) {
    public static final int RESULT = -1;

    public Row {
      cells = List.copyOf(cells);
    }

    static Row result(String name, List<Cell> cells, String value) {
      return new Row(name, "", RESULT, cells, value);
    }

    /// The name with the nodes, for a sentence.
    String label() {
      return nodes.isEmpty() ? name : name + " (" + nodes + ")";
    }
  }

  /// A count or another part of a state, such as a version or a dot.
  ///
  /// @param colour the index of a node colour, or [Description.Cell#NEUTRAL]
  public record Cell(String text, Fate fate, int colour) {
    public Cell(String text, Fate fate) {
      this(text, fate, Description.Cell.NEUTRAL);
    }
  }

  /// What the merge has done with a cell. The last three are no part of a state.
  public enum Fate {
    /// Nothing, or nothing that can be told.
    OPEN,
    KEPT,
    DROPPED,
    /// The cell names updates that made the state.
    WRITTEN,
    /// The cell names updates that were lost with the state.
    LOST,
    /// The cell says what the result should be.
    EXPECTED
  }

  /// Returns a table without rows, for a merge about which only one line can be said.
  public static MergeTable ofNote(String note) {
    return new MergeTable("", List.of(), List.of(), Optional.empty(), note, note, ShortNames.NONE);
  }

  static MergeTable of(Merge merge) {
    var replicas = Replicas.of(merge.before());
    var sample = Description.of(merge.sides().getFirst().state(), null, replicas);
    if (sample.has(Description.Kind.ENTRIES)) {
      return new EntryRows(merge, replicas).table();
    }
    return merge.now().rule().type().hasHistory()
        ? new StateRows(merge, replicas).table()
        : new VersionRows(merge).table();
  }

  /// Returns the same table with the short forms of the names.
  public MergeTable shortened() {
    var headings =
        columns.stream()
            .map(it ->
                new Column(names.in(it.label), it.colour, it.isSubtracted, it.owner, it.counts))
            .toList();
    var rows = sides.stream().map(this::shortened).toList();
    return new MergeTable(caption, headings, rows, result.map(this::shortened), note, text, names);
  }

  private Row shortened(Row row) {
    var cells = row.cells.stream().map(it -> new Cell(names.in(it.text), it.fate, it.colour));
    var name = row.nodes.isEmpty() ? names.in(row.name) : row.name;
    return new Row(name, names.in(row.nodes), row.side, cells.toList(), row.value);
  }

  /// Returns the result of a table with columns as a sum, such as "2 + 1 = 3".
  public String sum() {
    return sum(columns, result.orElseThrow());
  }

  static String sum(List<Column> columns, Row result) {
    var terms = new StringBuilder();
    for (int i = 0; i < columns.size(); i++) {
      terms.append(columns.get(i).isSubtracted() ? (i == 0 ? "−" : " − ") : (i == 0 ? "" : " + "));
      terms.append(result.cells().get(i).text());
    }
    return columns.size() == 1 ? result.value() : terms + " = " + result.value();
  }

  /// Returns the sides, followed by the result.
  public List<Row> rows() {
    return Stream.concat(sides.stream(), result.stream()).toList();
  }
}
