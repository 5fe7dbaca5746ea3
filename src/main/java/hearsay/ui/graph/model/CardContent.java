package hearsay.ui.graph.model;

import hearsay.base.text.Texts;
import hearsay.journal.description.Description;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Mark;
import hearsay.journal.description.Description.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node's [Description] as its card shows it, with the marks of the moment.
///
/// @param cart the pictures of a cart; null on the card of a counter
/// @param correction the badge that says what a rule file should show; empty if it does show that
/// @param differsAt the first index at which the printed states of the running nodes differ, or 0
/// @param buffered the number of buffered operations, of which `rows` may list only the first
public record CardContent(
    List<Row> rows, @Nullable CartContent cart, String correction, int differsAt, int buffered) {
  static final CardContent NONE = of(List.of());

  private static final Texts CART = Texts.of(CardContent.class, "cart");
  private static final Texts STATE = Texts.of(CardContent.class, "state");

  /// The marks that do not depend on other nodes.
  private static final Set<Mark> OWN_MARKS = Set.of(Mark.CHANGED, Mark.POINTED_AT);

  /// The number of notes for which a full card has room.
  public static final int MAX_NOTES = 3;

  static CardContent of(List<Row> rows) {
    return new CardContent(rows, null, "", 0, 0);
  }

  public List<Row> rows(Kind... kinds) {
    return rows.stream().filter(row -> Arrays.asList(kinds).contains(row.kind())).toList();
  }

  public boolean has(Kind kind) {
    return !rows(kind).isEmpty();
  }

  /// Returns the row that is drawn as cells or as printed text, if there is one.
  public Optional<Row> state() {
    return rows(Kind.ENTRIES, Kind.BAR, Kind.PRINTED).stream()
        .filter(row -> !row.cells().isEmpty())
        .findFirst();
  }

  /// Returns at most `max` lines to write below a cart's items. If a warning does not fit, it
  /// replaces the other lines. If siblings do not, the last line counts them.
  public List<Row> notes(int max) {
    var all =
        rows(Kind.TEXT, Kind.WARNING, Kind.SIBLING, Kind.SEEN).stream()
            .filter(row -> max == MAX_NOTES || !row.lines().isEmpty())
            .map(row -> note(row, max == MAX_NOTES ? row.label() : row.brief()))
            .toList();
    if (all.size() <= max) {
      return all;
    }
    if (has(Kind.WARNING)) {
      return List.of(all.getLast());
    }
    var notes = new ArrayList<>(all.subList(0, max - 1));
    notes.add(Row.text(CART.get(max == 1 ? "siblings" : "siblings.more", all.size() - max + 1)));
    return List.copyOf(notes);
  }

  private static Row note(Row row, String text) {
    return row.isVector() && !row.cells().isEmpty()
        ? row
        : new Row(row.kind(), text, text, List.of());
  }

  /// Returns the letter that exactly the nodes with equal printed states share, which a shortened
  /// text cannot show. It is empty if all running nodes have equal states.
  public String letter() {
    return rows(Kind.PRINTED).stream().map(Row::brief).findFirst().orElse("");
  }

  /// The badge of a tiny card, which has no room for the buffer; empty if nothing is buffered.
  public String bufferedText() {
    return buffered == 0 ? "" : STATE.get("buffer.count", buffered);
  }

  /// Returns the rows unabridged, for tooltips and screen readers.
  public List<String> sentences() {
    return rows.stream()
        .filter(row -> !Set.of(Kind.BAR, Kind.VERSION).contains(row.kind()))
        .map(Row::sentence)
        .filter(text -> !text.isEmpty())
        .toList();
  }

  /// Names the nodes whose updates the marked entries and items lack; empty if none is marked.
  private String missingText() {
    var items = cart == null ? Stream.<Cell>empty() : cart.missing();
    var authors =
        Stream.concat(rows.stream().flatMap(row -> row.cells().stream()), items)
            .filter(cell -> cell.is(Mark.MISSING))
            .map(Cell::label)
            .distinct()
            .toList();
    return authors.isEmpty() ? "" : STATE.get("missing", String.join(", ", authors));
  }

  String spoken() {
    return Stream.of(
            cart == null ? "" : cart.anomalies(),
            correction,
            missingText(),
            bufferedText(),
            String.join("; ", sentences()),
            cart == null ? "" : cart.clock())
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /// Returns a copy without what only an observer knows: how the state compares with those of other
  /// nodes, and the replicas that the node has not heard of.
  CardContent inMemory() {
    var own = rows.stream().map(CardContent::inMemory);
    var items = cart == null ? null : cart.withoutAnomalies();
    return new CardContent(own.toList(), items, correction, differsAt, buffered);
  }

  private static Row inMemory(Row row) {
    var cells =
        row.cells().stream()
            .filter(cell -> !cell.is(Mark.UNKNOWN))
            .map(cell -> cell.isEmpty() ? cell.coloured(Cell.EMPTY) : cell)
            .map(it ->
                it.with(
                    it.marks().stream().filter(OWN_MARKS::contains).collect(Collectors.toSet())));
    return row.with(cells.toList());
  }

  /// Returns a copy without marked items, correction, and what the buffer needs.
  CardContent withoutConclusions() {
    var plain =
        rows.stream()
            .map(row -> buffered > 0 && row.kind() == Kind.TEXT ? Row.text(bufferedText()) : row);
    var items = cart == null ? null : cart.withoutAnomalies();
    return new CardContent(plain.toList(), items, "", differsAt, buffered);
  }
}
