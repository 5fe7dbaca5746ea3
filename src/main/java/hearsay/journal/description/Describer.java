package hearsay.journal.description;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.DeliveryBuffer;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Row;
import hearsay.journal.event.CartNames;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.DiscardedWrite;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The one place that knows what each kind of state means for a view.
///
/// @param isAligned whether entries and version vectors have a cell for every replica
record Describer(Replicas replicas, boolean isAligned) {
  private static final Texts ROWS = Texts.of(Describer.class, "rows");

  /// The most operations that a buffer or a message lists. A last row counts the others.
  private static final int MAX_OPERATIONS = 20;

  List<Row> node(NodeSnapshot node) {
    return replicas
        .broadcasts()
        .map(all -> delivery(node, all))
        .orElseGet(
            () -> Stream.concat(state(node.state()).stream(), discarded(node).stream()).toList());
  }

  /// Returns what decides when a node delivers an operation, which is nothing in arrival order.
  private List<Row> delivery(NodeSnapshot node, Broadcasts all) {
    if (!all.order().hasBuffer()) {
      return List.of();
    }
    var rows = new ArrayList<>(buffer(all.buffer(node)));
    rows.add(Row.text(bufferNote(node, all)));
    return List.copyOf(rows);
  }

  List<Row> state(ReplicaState state) {
    return switch (state) {
      case PnCounter counter -> {
        var isBar = isAligned && replicas.style() != EntryStyle.ROW;
        yield List.of(new Row(isBar ? Kind.BAR : Kind.ENTRIES, "", "", cells(counter)));
      }
      case VersionedCounter counter -> {
        var version = NumberText.of(counter.version());
        yield List.of(
            new Row(Kind.VERSION, ROWS.get("version", version), "v" + version, List.of()));
      }
      case CustomCounterState counter -> List.of(printed(counter.text()));
      case CartState cart -> cart(cart);
    };
  }

  private List<Row> cart(CartState cart) {
    return switch (cart.view().basis()) {
      case Basis.None _ -> cart.history().isEmpty() ? List.of(unused(Kind.TEXT)) : List.of();
      case Basis.Timestamp stamp -> {
        var text = CartText.timestamp(stamp, replicas);
        yield List.of(new Row(Kind.TEXT, ROWS.get("written", text), text, List.of()));
      }
      case Basis.Siblings(var siblings) ->
          siblings.isEmpty()
              ? List.of(unused(Kind.SIBLING))
              : siblings.stream().map(it -> sibling(it, siblings.size() == 1)).toList();
      case Basis.Dots(var dots, var seen) ->
          Stream.concat(
                  cart.items().stream().map(item -> dots(item, dots)),
                  Stream.of(
                      new Row(Kind.SEEN, ROWS.get("seen"), ROWS.get("seen.brief"), cells(seen))))
              .toList();
      case Basis.Printed(var text) -> List.of(printed(text));
    };
  }

  private static Row unused(Kind kind) {
    return new Row(kind, ROWS.get("unused"), "", List.of());
  }

  private Row sibling(Basis.Sibling sibling, boolean isAlone) {
    var items = CartNames.items(sibling.items());
    var label = isAlone ? items : ROWS.get("sibling", items);
    return new Row(Kind.SIBLING, label, items, cells(sibling.vector()));
  }

  private Row dots(Item item, List<Basis.Dot> dots) {
    var cells =
        dots.stream()
            .filter(dot -> dot.item() == item)
            .map(dot -> Cell.of(CartText.dot(dot, replicas), replicas.colour(dot.replica())))
            .toList();
    var name = CartNames.item(item);
    return new Row(Kind.DOTS, ROWS.get("dots", name), name, cells);
  }

  private static Row printed(String text) {
    return new Row(Kind.PRINTED, ROWS.get("state"), "", List.of(Cell.of(text, Cell.NEUTRAL)));
  }

  /// Reports the node's latest own update that lost against the timestamp of its cart.
  private Optional<Row> discarded(NodeSnapshot node) {
    return switch (node.state()) {
      case CartState cart when cart.view().basis() instanceof Basis.Timestamp stamp ->
          DiscardedWrite.of(replicas.snapshot().cartLedger(), node.actor(), cart.history(), stamp)
              .map(write -> warning(write, stamp));
      case CartState _, CounterState _ -> Optional.empty();
    };
  }

  private Row warning(DiscardedWrite write, Basis.Timestamp winner) {
    var update = write.update();
    if (update.timeMillis() == winner.timeMillis()) {
      var own = replicas.label(update.replica());
      var other = replicas.label(winner.writer());
      var tie = ROWS.get("tie", own, other);
      var why = Cell.of(ROWS.get("tie.why", own, other), Cell.NEUTRAL);
      return new Row(Kind.WARNING, tie, tie, List.of(why));
    }
    var time = CartNames.time(update.timeMillis());
    var verb = write.hadSeenWinner() ? "ignored" : "discarded";
    return new Row(
        Kind.WARNING,
        ROWS.get(verb, CartNames.operation(update.operation()), time),
        ROWS.get(verb + ".brief", time, CartNames.time(winner.timeMillis())),
        List.of());
  }

  List<Row> buffer(DeliveryBuffer buffer) {
    var rows = operations(buffer.buffered(), label -> label.row(Kind.BUFFERED));
    return Stream.concat(Stream.of(delivered(buffer.vector())), rows.stream()).toList();
  }

  /// The letters D and V are those of the rule for causal delivery, in every language.
  private Row delivered(PnCounter vector) {
    var text = "D=" + OperationLabel.vector(vector, replicas.broadcasts().orElseThrow());
    return new Row(Kind.DELIVERED, ROWS.get("delivered"), "", List.of(Cell.of(text, Cell.NEUTRAL)));
  }

  List<Row> operations(List<StampedOperation> operations, Function<OperationLabel, Row> row) {
    var rows = new ArrayList<Row>();
    operations.stream().limit(MAX_OPERATIONS).map(this::label).map(row).forEach(rows::add);
    if (operations.size() > MAX_OPERATIONS) {
      rows.add(Row.text(ROWS.get("more", operations.size() - MAX_OPERATIONS)));
    }
    return rows;
  }

  /// Says what the oldest buffered operation needs, or else that the buffer is empty.
  private String bufferNote(NodeSnapshot node, Broadcasts all) {
    var buffered = all.buffer(node).buffered();
    if (buffered.isEmpty()) {
      return ROWS.get("buffer.empty");
    }
    var awaited = all.awaited(node, buffered.getFirst());
    return awaited.isEmpty() ? "" : ROWS.get("buffer.until", label(awaited.getFirst()).name());
  }

  private OperationLabel label(StampedOperation operation) {
    return OperationLabel.of(operation, replicas.broadcasts().orElseThrow(), replicas);
  }

  private List<Cell> cells(PnCounter counter) {
    var entries = isAligned ? replicas.row(counter) : replicas.entries(counter);
    return entries.stream().map(Entry::cell).toList();
  }
}
