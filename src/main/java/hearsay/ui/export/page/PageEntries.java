package hearsay.ui.export.page;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Message;
import hearsay.journal.description.CustomState;
import hearsay.journal.description.Entry;
import hearsay.journal.description.EntryStyle;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LostUpdates;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.graph.flight.CartBadge;
import hearsay.ui.graph.flight.MessageContent;
import hearsay.ui.graph.model.CardCell;
import hearsay.ui.graph.model.CardMarks;
import hearsay.ui.graph.model.CartContents;
import hearsay.ui.graph.model.CustomContent;
import hearsay.ui.graph.model.StateExcerpt;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The rows of entries, the carts and the printed states that an exported page draws on cards and
/// messages. Each distinct row and cell is stored once and referred to by its index.
final class PageEntries {
  static final int NO_ROW = -1;

  /// The room for a printed state on a card, in characters.
  private static final StateExcerpt.Room EXCERPT = new StateExcerpt.Room(25, 2, _ -> 1);

  private static final int MAX_TIP_CHARACTERS = 500;

  private static final Texts TEXTS = Texts.of(PageEntries.class);

  /// @param colour the name of a CSS variable
  /// @param weight the number of updates, which sizes the cell in a stacked bar
  private record Cell(String label, String text, String colour, double weight) {}

  private final Map<Cell, Integer> cells = new LinkedHashMap<>();
  private final Map<JsonNode, Integer> rows = new LinkedHashMap<>();
  private ClusterSnapshot snapshot = ClusterSnapshot.EMPTY;
  private Replicas replicas = Replicas.of(snapshot);
  private Map<String, CustomContent> customContents = Map.of();

  /// Sets the snapshot that determines the labels and style of subsequent rows.
  void advanceTo(ClusterSnapshot snapshot) {
    this.snapshot = snapshot;
    replicas = Replicas.of(snapshot);
    customContents =
        snapshot.rule().isCustom() ? CustomContent.of(snapshot, CardMarks.NONE) : Map.of();
  }

  int row(NodeSnapshot node) {
    if (!node.hasKnownValue()) {
      return NO_ROW;
    }
    return switch (node.state()) {
      case CustomCounterState _ -> card(node, JsonNodeFactory.instance.objectNode());
      case CounterState counter -> row(counter);
      case CartState cart ->
          card(
              node,
              PageCarts.card(
                  CartContents.of(node, cart, snapshot, replicas, CardMarks.NONE), this::vector));
    };
  }

  /// Adds the state of a custom rule to a card, and returns the card's index.
  private int card(NodeSnapshot node, ObjectNode card) {
    var content = customContents.get(node.name());
    if (content != null) {
      var printed =
          card.putObject("printed")
              .put("letter", content.letter())
              .put("correction", content.correction());
      printed.put("tip", CustomState.line(content.line(), MAX_TIP_CHARACTERS));
      StateExcerpt.of(content.line(), content.differsAt(), EXCERPT)
          .lines()
          .forEach(printed.putArray("lines")::add);
    }
    return index(card);
  }

  int row(CounterState state) {
    return switch (state) {
      case PnCounter entries -> row(replicas.row(entries));
      case VersionedCounter pair ->
          replicas.style() == EntryStyle.DOT
              ? NO_ROW
              : index(
                  false, List.of(field("version", pair.version()), field("value", pair.value())));
      case CustomCounterState _ -> NO_ROW; // shown only on cards and whole-state messages
    };
  }

  int row(Message message) {
    if (replicas.style() == EntryStyle.DOT || message instanceof Message.Pull) {
      return NO_ROW;
    }
    var broadcasts = snapshot.broadcasts();
    if (broadcasts.isPresent()) {
      return row(message.operations(), broadcasts.get());
    }
    if (message instanceof Message.Cart cart) {
      return index(PageCarts.message(CartBadge.of(cart.state().view(), replicas, false)));
    }
    if (message instanceof Message.CustomCounter counter) {
      return index(PageCarts.message(MessageContent.ofCustom(counter.state(), false)));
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

  /// Writes one operation with its vector, and several as their number.
  private int row(List<StampedOperation> operations, Broadcasts broadcasts) {
    if (operations.isEmpty()) {
      return NO_ROW;
    }
    var message = JsonNodeFactory.instance.objectNode();
    var line = message.putArray("lines").addArray();
    if (operations.size() == 1) {
      var operation = operations.getFirst();
      line.add(NodeNames.signed(operation.tally())).add(broadcasts.text(operation.vector()));
      message.put("colour", PageBuffers.colour(operation));
    } else {
      line.add(TEXTS.get("operations", operations.size())).add("");
    }
    return index(message);
  }

  private int row(List<Entry> entries) {
    return entries.isEmpty()
        ? NO_ROW
        : index(
            replicas.style() == EntryStyle.BAR, entries.stream().map(PageEntries::cell).toList());
  }

  private int vector(List<CardCell> vector) {
    return index(
        false,
        vector.stream()
            .map(
                cell ->
                    new Cell(cell.label(), cell.figure(), "node-" + cell.colour(), cell.updates()))
            .toList());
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
    var indexes = JsonNodeFactory.instance.arrayNode().add(isBar);
    row.forEach(cell -> indexes.add(cells.computeIfAbsent(cell, _ -> cells.size())));
    return index(indexes);
  }

  private int index(JsonNode row) {
    return rows.computeIfAbsent(row, _ -> rows.size());
  }

  void writeTo(ObjectNode page) {
    var cellList = page.putArray("cells");
    for (var cell : cells.keySet()) {
      cellList.addArray().add(cell.label()).add(cell.text()).add(cell.colour()).add(cell.weight());
    }
    page.putArray("rows").addAll(rows.keySet());
  }
}
