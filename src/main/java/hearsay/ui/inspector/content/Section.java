package hearsay.ui.inspector.content;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import java.util.ArrayList;
import java.util.List;

/// A group of rows with an optional title.
///
/// @param copy the full content for the clipboard, or empty if it cannot be copied
public record Section(String title, String copy, List<SectionColumn> columns, List<Row> rows) {
  private static final Texts TEXTS = Texts.of(Section.class);

  /// The maximum number of rows in a section. The limit keeps layout fast. A truncated section ends
  /// with an extra row that states how many rows were omitted.
  public static final int MAX_ROWS = 200;

  public Section {
    columns = List.copyOf(columns);
    rows = bounded(rows);
  }

  public static Section of(String title, List<SectionColumn> columns, List<Row> rows) {
    return new Section(title, "", columns, rows);
  }

  public static Section of(String title, Row... rows) {
    return of(title, SectionColumn.FACTS, List.of(rows));
  }

  Section with(ProcessNames names) {
    return new Section(
        names.in(title), copy, columns, rows.stream().map(it -> it.with(names)).toList());
  }

  private static List<Row> bounded(List<Row> rows) {
    if (rows.size() <= MAX_ROWS + 1) { // the extra row may already state what was omitted
      return List.copyOf(rows);
    }
    var some = new ArrayList<>(rows.subList(0, MAX_ROWS));
    some.add(Row.text(TEXTS.get("more", rows.size() - MAX_ROWS)));
    return List.copyOf(some);
  }
}
