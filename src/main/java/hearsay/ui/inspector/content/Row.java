package hearsay.ui.inspector.content;

import hearsay.base.text.ProcessNames;
import hearsay.journal.event.NodeNames;
import hearsay.ui.model.bytes.ByteField;
import hearsay.ui.model.selection.Selection;
import java.util.List;

/// One row of an inspector section.
public sealed interface Row {
  /// Text that spans the full width.
  record Text(String text, Tone tone) implements Row {}

  /// A table row that selects `target` when clicked, unless `target` is [Selection#NONE].
  record Cells(List<Cell> cells, Highlight highlight, Selection target) implements Row {
    public Cells {
      cells = List.copyOf(cells);
    }
  }

  /// A field of an encoded message. Hovering or clicking it highlights its bytes in the hex dump.
  record Field(String name, String value, int offset, int length) implements Row {
    public List<Cell> cells() {
      return List.of(Cell.quiet(name), Cell.of(NodeNames.printable(value)));
    }
  }

  /// A hex dump, coloured by field.
  ///
  /// @param more a note about omitted bytes, or empty
  record Bytes(List<ByteField> fields, String more) implements Row {
    public Bytes {
      fields = List.copyOf(fields);
    }
  }

  /// The reason for highlighting a row. A highlighted row must also state the reason in its text.
  enum Highlight {
    NONE,
    /// The row changed recently or differs in a comparison.
    CHANGED,
    /// The row shows a counter entry that is missing updates.
    BEHIND
  }

  default Row with(ProcessNames names) {
    return switch (this) {
      case Text(var text, var tone) -> new Text(names.in(text), tone);
      case Cells(var cells, var highlight, var target) ->
          new Cells(
              cells.stream().map(it -> new Cell(names.in(it.text()), it.style())).toList(),
              highlight,
              target);
      case Field _, Bytes _ -> this;
    };
  }

  static Row text(String text) {
    return new Text(text, Tone.QUIET);
  }

  static Row cells(Cell... cells) {
    return new Cells(List.of(cells), Highlight.NONE, Selection.NONE);
  }

  static Row labelled(String name, String value) {
    return cells(Cell.quiet(name), Cell.of(value));
  }
}
