package hearsay.ui.export.page;

import hearsay.engine.protocol.Message;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Mark;
import hearsay.journal.description.Description.Row;
import hearsay.journal.description.EntryStyle;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.CartNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.flight.MessageContent;
import hearsay.ui.graph.model.CardContent;
import hearsay.ui.graph.model.StateExcerpt;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The contents of the cards and messages of an exported page, which `rows.js` draws. Each distinct
/// content and cell is stored once and referred to by its index.
final class PageEntries {
  static final int NO_ROW = -1;

  /// The room for a printed state on a card, in characters.
  private static final StateExcerpt.Room EXCERPT = new StateExcerpt.Room(25, 2, _ -> 1);

  private final Pool<Cell> cells = new Pool<>();
  private final Pool<ObjectNode> contents = new Pool<>();
  private Replicas replicas = Replicas.of(ClusterSnapshot.EMPTY);

  /// Sets the snapshot that determines the labels and style of subsequent contents.
  void advanceTo(ClusterSnapshot snapshot) {
    replicas = Replicas.of(snapshot);
  }

  int row(CardContent content) {
    if (replicas.style() == EntryStyle.DOT) {
      return NO_ROW;
    }

    var card = PageJson.object();
    card.put("buffered", content.buffered());
    var rows = card.putArray("rows");
    content.rows().forEach(row -> add(rows, drawn(row, content)));
    var cart = content.cart();
    if (cart != null) {
      card.put("clock", cart.clock());
      var slots = card.putArray("slots");
      for (var slot : cart.slots()) {
        slots
            .addObject()
            .put("name", CartNames.item(slot.item()))
            .put("isIn", slot.isInCart())
            .set("dots", of(slot.dots()));
      }
      var notes = card.putArray("notes");
      content.notes(CardContent.MAX_NOTES).forEach(row -> add(notes, row));
      var summary = card.putArray("summary");
      content.notes(1).forEach(row -> add(summary, row));
    }
    return contents.indexOf(card);
  }

  /// A version becomes a cell, so that its changes are outlined. A printed state has its letter as
  /// the label, and each line that fits as a cell.
  private static Row drawn(Row row, CardContent content) {
    if (row.kind() == Kind.VERSION) {
      return new Row(Kind.ENTRIES, "", "", List.of(Cell.of(row.label(), Cell.NEUTRAL)));
    }
    if (row.kind() != Kind.PRINTED) {
      return row;
    }
    var lines = StateExcerpt.of(row.content(), content.differsAt(), EXCERPT).lines();
    var cells = lines.stream().map(line -> Cell.of(line, Cell.NEUTRAL)).toList();
    return new Row(row.kind(), row.brief(), "", cells);
  }

  int row(Message message) {
    if (replicas.style() == EntryStyle.DOT || message instanceof Message.Pull) {
      return NO_ROW;
    }
    var maxCells = replicas.style() == EntryStyle.BAR ? 1 : Replicas.MAX_ROW_ENTRIES;
    return row(MessageContent.of(message, replicas, maxCells));
  }

  /// Returns the content of a message on the *Inside* stage.
  int name(Message message) {
    return replicas.style() == EntryStyle.DOT
        ? NO_ROW
        : row(MessageContent.named(message, replicas));
  }

  private int row(MessageContent badge) {
    if (badge.cells().isEmpty()) {
      return NO_ROW;
    }
    var json = PageJson.object();
    json.putArray("rows")
        .addObject()
        .put("kind", badge.form().name())
        .put("label", "")
        .set("cells", of(badge.cells()));
    return contents.indexOf(json);
  }

  private void add(ArrayNode rows, Row row) {
    rows.addObject()
        .put("kind", row.kind().name())
        .put("label", row.label())
        .set("cells", of(row.cells()));
  }

  private ArrayNode of(List<Cell> row) {
    var indexes = JsonNodeFactory.instance.arrayNode();
    row.forEach(cell -> indexes.add(cells.indexOf(cell)));
    return indexes;
  }

  /// Returns the name of the CSS variable for a cell's colour.
  private static String colour(int colour) {
    return switch (colour) {
      case Cell.EMPTY, Cell.NEUTRAL -> "ink";
      case Cell.REPLY -> "good";
      default -> "node-" + colour;
    };
  }

  /// Returns the CSS class of a cell's most important mark, or an empty string.
  private static String mark(Cell cell) {
    return Stream.of(Mark.UNCONFIRMED, Mark.MISSING, Mark.UNUSED)
        .filter(cell::is)
        .map(mark -> mark.name().toLowerCase(Locale.ROOT))
        .findFirst()
        .orElse("");
  }

  void writeTo(ObjectNode scene) {
    var cellList = scene.putArray("cells");
    for (var cell : cells.values()) {
      cellList
          .addObject()
          .put("label", cell.label())
          .put("figure", cell.figure())
          .put("colour", colour(cell.colour()))
          .put("weight", cell.updates())
          .put("mark", mark(cell));
    }
    scene.putArray("contents").addAll(contents.values());
  }
}
