package hearsay.journal.merge;

import hearsay.journal.description.Description;
import hearsay.journal.description.Replicas;
import java.util.List;

/// The states of the sides before a heal and the result of their merge, in the current language.
///
/// @param columns the headings of entries that add up to the value; empty for any other state,
///   whose cells are not aligned
/// @param result has blank cells and a blank value where nothing has arrived
/// @param note one line beneath the rows, or empty
/// @param text the same merge in words, for *Why?* and screen readers
public record MergeTable(
    List<Column> columns, List<Row> sides, Row result, String note, String text) {
  public MergeTable {
    columns = List.copyOf(columns);
    sides = List.copyOf(sides);
  }

  /// The increments or the decrements of one entry, or the sum of several.
  ///
  /// @param colour the index of a node colour, or [Description.Cell#NEUTRAL]
  public record Column(String label, int colour, boolean isSubtracted) {}

  /// A side or the result.
  ///
  /// @param side the index of the side, or [#RESULT]
  public record Row(String name, int side, List<Cell> cells, String value) {
    public static final int RESULT = -1;

    public Row {
      cells = List.copyOf(cells);
    }
  }

  /// A count or another part of a state, such as a version or a dot.
  public record Cell(String text, Fate fate) {}

  /// What the merge has done with a cell.
  public enum Fate {
    /// Nothing yet, or nothing that can be told.
    OPEN,
    KEPT,
    DROPPED,
    /// The cell is no part of the state, but names the updates that were lost with it.
    LOST
  }

  /// Returns a table without rows, for a merge about which only one line can be said.
  public static MergeTable ofNote(String note) {
    return new MergeTable(List.of(), List.of(), new Row("", Row.RESULT, List.of(), ""), note, note);
  }

  static MergeTable of(Merge merge) {
    var replicas = Replicas.of(merge.before());
    var sample = Description.of(merge.sides().getFirst().state(), null, replicas);
    return sample.has(Description.Kind.ENTRIES)
        ? new EntryRows(merge, replicas).table()
        : new StateRows(merge, replicas).table();
  }
}
