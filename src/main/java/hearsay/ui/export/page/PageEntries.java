package hearsay.ui.export.page;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LostUpdates;
import hearsay.ui.graph.flight.MessageContent;
import hearsay.ui.model.entry.Entry;
import hearsay.ui.model.entry.EntryStyle;
import hearsay.ui.model.entry.Replicas;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/// The rows of entries that an exported page draws on cards and messages. Each distinct row and
/// cell is stored once and referred to by its index.
final class PageEntries {
  static final int NO_ROW = -1;

  private static final Texts TEXTS = Texts.of(PageEntries.class);

  /// @param colour the name of a CSS variable
  /// @param weight the number of updates, which sizes the cell in a stacked bar
  private record Cell(String label, String text, String colour, double weight) {}

  private record Row(boolean isBar, List<Integer> cells) {}

  private final Map<Cell, Integer> cells = new LinkedHashMap<>();
  private final Map<Row, Integer> rows = new LinkedHashMap<>();
  private Replicas replicas = Replicas.of(ClusterSnapshot.EMPTY);

  /// Sets the snapshot that determines the labels and style of subsequent rows.
  void advanceTo(ClusterSnapshot snapshot) {
    replicas = Replicas.of(snapshot);
  }

  int row(ReplicaState state) {
    if (state instanceof VersionedCounter && replicas.style() != EntryStyle.DOT) {
      return index(
          false,
          List.of(
              field("version", state.version()),
              field("value", state.asCounterUnfinished().value())));
    }
    return row(replicas.row(state));
  }

  int row(Message message) {
    if (replicas.style() == EntryStyle.DOT || message instanceof Message.Pull) {
      return NO_ROW;
    }
    if (message instanceof Message.Quorum quorum) {
      return index(
          false,
          MessageContent.ofQuorum(quorum, replicas).cells().stream()
              .map(PageEntries::cell)
              .toList());
    }
    var pair = LostUpdates.carried(message);
    return pair == null ? row(replicas.entries(message)) : row(pair);
  }

  private int row(List<Entry> entries) {
    return entries.isEmpty()
        ? NO_ROW
        : index(
            replicas.style() == EntryStyle.BAR, entries.stream().map(PageEntries::cell).toList());
  }

  private static Cell field(String key, BigInteger number) {
    return new Cell(TEXTS.get(key), NodeNames.number(number), "muted", 1);
  }

  private static Cell cell(Entry entry) {
    return new Cell(
        entry.label(),
        entry.increments() + (entry.decrements() == 0 ? "" : "−" + entry.decrements()),
        "node-" + entry.colour(),
        (double) entry.increments() + entry.decrements());
  }

  private static Cell cell(MessageContent.Cell cell) {
    var colour =
        switch (cell.colour()) {
          case MessageContent.Cell.NEUTRAL -> "ink";
          case MessageContent.Cell.REPLY -> "good";
          default -> "node-" + cell.colour();
        };
    return new Cell(cell.label(), cell.figure(), colour, cell.updates());
  }

  private int index(boolean isBar, List<Cell> row) {
    var indexes = row.stream().map(cell -> cells.computeIfAbsent(cell, _ -> cells.size())).toList();
    return rows.computeIfAbsent(new Row(isBar, indexes), _ -> rows.size());
  }

  void writeTo(ObjectNode page) {
    var cellList = page.putArray("cells");
    for (var cell : cells.keySet()) {
      cellList.addArray().add(cell.label()).add(cell.text()).add(cell.colour()).add(cell.weight());
    }
    var rowList = page.putArray("rows");
    for (var row : rows.keySet()) {
      row.cells().forEach(rowList.addArray().add(row.isBar())::add);
    }
  }
}
