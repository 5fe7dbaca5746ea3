package hearsay.ui.graph.flight;

import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.description.Description;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Row;
import hearsay.journal.description.NumberText;
import hearsay.journal.description.PrintedText;
import hearsay.journal.description.Replicas;
import hearsay.journal.landing.SlotComparison;
import hearsay.journal.snapshot.LostUpdates;
import java.util.ArrayList;
import java.util.List;

/// A message's [Description], cut down to what fits on its badge.
public record MessageContent(List<Cell> cells, Form form) {
  /// The content of a message that is drawn as a dot.
  public static final MessageContent NONE = new MessageContent(List.of(), Form.GRID);

  /// How the cells are drawn.
  public enum Form {
    GRID,
    /// A stacked bar without text.
    BAR,
    /// Lines of text, each with its figure before its label.
    LINES
  }

  private static final Texts BADGES = Texts.of(MessageContent.class, "badges");
  private static final Texts CART = Texts.of(MessageContent.class, "cart");

  // A badge must fit on a link. The inspector shows what is left out.
  private static final int MAX_NAME_LENGTH = 7;
  private static final int MAX_PRINTED_LENGTH = 16;
  private static final int MAX_OPERATIONS = 3;
  private static final int MAX_SIBLINGS = 2;
  private static final int MAX_DOTS = 2;
  private static final int MAX_ENTRIES = 3;

  public MessageContent {
    cells = List.copyOf(cells);
  }

  /// Returns each cell as it reads on the badge. A bar has no text.
  List<String> texts() {
    return cells.stream()
        .filter(_ -> form != Form.BAR)
        .map(it ->
            form == Form.GRID ? it.label() + " " + it.figure() : it.figure() + " " + it.label())
        .map(String::strip)
        .toList();
  }

  /// Returns the badge for a message.
  ///
  /// @param maxCells the number of entries above which a stacked bar is drawn. Unless a whole row
  ///   fits, a state shows only its value.
  public static MessageContent of(Message message, Replicas replicas, int maxCells) {
    var whole = withWholeNames(message, replicas, maxCells);
    var cells = whole.cells.stream().map(it -> shortened(it, replicas.shortNames())).toList();
    return new MessageContent(cells, whole.form);
  }

  private static MessageContent withWholeNames(Message message, Replicas replicas, int maxCells) {
    var pair = LostUpdates.carried(message);
    if (pair != null) {
      return new MessageContent(List.of(SlotComparison.cell(pair)), Form.GRID);
    }
    var description = Description.of(message, replicas);
    var isBrief = maxCells < Replicas.MAX_ROW_ENTRIES;
    if (!description.value().isEmpty()) {
      return new MessageContent(
          isBrief ? List.of(bold(description.value())) : state(description), Form.LINES);
    }
    if (description.has(Kind.OPERATION)) {
      var hasVectors = !isBrief || replicas.broadcasts().orElseThrow().columns().size() <= maxCells;
      return operations(description.rows(), message.operations().size(), hasVectors);
    }
    var cells = description.rows().stream().flatMap(row -> row.cells().stream()).toList();
    var isBar = cells.size() > maxCells && cells.stream().allMatch(it -> it.replica() != null);
    return new MessageContent(cells, isBar ? Form.BAR : Form.GRID);
  }

  /// Gives a state's cells, which have no colour of their own, that of the update it brings.
  public MessageContent coloured(int colour) {
    return new MessageContent(
        cells.stream()
            .map(it ->
                it.colour() == Cell.NEUTRAL && it.replica() == null ? it.coloured(colour) : it)
            .toList(),
        form);
  }

  /// Returns the name of a message's type, as the protocol has it in every language.
  public static String name(MessageKind kind) {
    return kind.name().replace('_', ' ');
  }

  /// Returns a message as one line: its type, followed by its content if that is short, as in "PULL
  /// v2", "PUSH v3: 3", "DELTA n1: 3" or "DIGEST".
  public static String line(Message message, Replicas replicas) {
    var content = brief(message, replicas);
    var name = name(message.kind());
    return content.isEmpty() || content.length() > MAX_PRINTED_LENGTH ? name : name + " " + content;
  }

  /// A pull shows only its version, because it asks for a value and does not offer one.
  private static String brief(Message message, Replicas replicas) {
    var pair = LostUpdates.carried(message);
    if (pair != null) {
      var version = "v" + NumberText.of(pair.version());
      return message instanceof Message.Pull
          ? version
          : version + ": " + NumberText.of(pair.value());
    }
    var cells = of(message, replicas, 1).cells();
    if (cells.size() != 1 || message.kind().isQuorum() || message.kind().opensExchange()) {
      return "";
    }
    var cell = cells.getFirst();
    return cell.label().isEmpty() || message instanceof Message.OfOperations
        ? cell.figure()
        : cell.label() + ": " + cell.figure();
  }

  /// Returns the lines of a state. They start with its value, unless they name its items.
  private static List<Cell> state(Description description) {
    var siblings = description.rows(Kind.SIBLING).size();
    if (siblings > MAX_SIBLINGS) {
      return List.of(bold(description.value()), plain(CART.get("siblings", siblings)));
    }
    var lines = new ArrayList<Cell>();
    description.rows().stream()
        .filter(row -> !row.lines().isEmpty())
        .forEach(row -> lines.addAll(lines(row)));
    if (lines.isEmpty() || lines.getFirst().figure().isEmpty()) {
      lines.addFirst(bold(description.value()));
    }
    return List.copyOf(lines);
  }

  private static List<Cell> lines(Row row) {
    return switch (row.kind()) {
      case SIBLING -> List.of(bold(row.brief()), plain(abridged(row, MAX_ENTRIES)));
      case DOTS -> List.of(new Cell(abridged(row, MAX_DOTS), row.brief(), Cell.NEUTRAL, 1));
      case PRINTED -> List.of(plain(PrintedText.line(row.content(), MAX_PRINTED_LENGTH)));
      case ENTRIES, BAR, VERSION, TEXT, WARNING, SEEN, DELIVERED, BUFFERED, OPERATION ->
          List.of(plain((row.brief() + " " + abridged(row, MAX_ENTRIES)).strip()));
    };
  }

  private static MessageContent operations(List<Row> rows, int count, boolean hasVectors) {
    var listed = count > MAX_OPERATIONS ? MAX_OPERATIONS - 1 : count;
    var lines = new ArrayList<Cell>();
    for (var row : rows.subList(0, listed)) {
      var vector = row.cells().getFirst();
      lines.add(new Cell(hasVectors ? vector.figure() : "", row.brief(), vector.colour(), 1));
    }
    if (listed < count) {
      lines.add(plain(BADGES.get("more", count - listed)));
    }
    return new MessageContent(lines, Form.LINES);
  }

  private static String abridged(Row row, int most) {
    var parts = row.texts();
    return parts.size() <= most
        ? String.join(" ", parts)
        : String.join(" ", parts.subList(0, most)) + " …";
  }

  private static Cell bold(String text) {
    return Cell.of(text, Cell.NEUTRAL);
  }

  private static Cell plain(String text) {
    return new Cell(text, "", Cell.NEUTRAL, 1);
  }

  static Cell shortened(Cell cell, ShortNames names) {
    var label = names.in(cell.label(), MAX_NAME_LENGTH);
    var figure = names.in(cell.figure(), MAX_NAME_LENGTH);
    return new Cell(label, figure, cell.colour(), cell.updates(), cell.replica(), cell.marks());
  }
}
