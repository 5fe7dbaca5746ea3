package hearsay.journal.description;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.protocol.Message;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Row;
import hearsay.journal.snapshot.LostUpdates;
import java.util.List;

/// Describes what each kind of message carries.
record MessageDescriber(Replicas replicas) {
  private static final Texts ROWS = Texts.of(MessageDescriber.class, "rows");

  Description message(Message message) {
    if (message instanceof Message.Whole whole) {
      return state(whole.state());
    }
    if (message instanceof Message.OfOperations) {
      return new Description("", operations(message));
    }
    var cells = message instanceof Message.Quorum quorum ? quorum(quorum) : entries(message);
    return new Description("", List.of(new Row(Kind.ENTRIES, "", "", cells)));
  }

  private Description state(WholeState state) {
    var isValueEnough =
        switch (state) {
          case CustomCounterState counter -> counter.text().equals(counter.value().toString());
          case CartState _ -> false;
        };
    return new Description(
        Description.value(state, NumberText::of),
        isValueEnough ? List.of() : new Describer(replicas, false).state(state));
  }

  /// Only a resend names its operations, because a broadcast has its operation's name. The vector
  /// is empty if no receiver reads it.
  private List<Row> operations(Message message) {
    if (replicas.broadcasts().isEmpty()) {
      return List.of();
    }
    var hasVectors = replicas.broadcasts().orElseThrow().order().hasBuffer();
    return new Describer(replicas, false)
        .operations(
            message.operations(),
            label -> {
              var row = label.row(Kind.OPERATION);
              var cells = hasVectors ? row.cells() : List.of(Cell.of("", label.colour()));
              return message instanceof Message.Resend
                  ? row.with(List.of(Cell.of(row.content(), Cell.NEUTRAL)))
                  : new Row(row.kind(), row.label(), label.amount(), cells);
            });
  }

  /// Returns the entries of a PN-counter, or a versioned counter's version and value as one cell.
  private List<Cell> entries(Message message) {
    var pair = LostUpdates.carried(message);
    if (pair == null) {
      return replicas.entries(message).stream().map(Entry::cell).toList();
    }
    var version = "v" + NumberText.of(pair.version());
    return List.of(new Cell(version, NumberText.of(pair.value()), Cell.NEUTRAL, 1));
  }

  /// Names a quorum request, or shows the answer in a reply. A write also shows its entry.
  private List<Cell> quorum(Message.Quorum message) {
    return switch (message) {
      case Message.Write write when write.entries().size() == 1 ->
          List.of(word("write"), entries(write).getFirst());
      case Message.Write _ -> List.of(word("write"));
      case Message.Read _ -> List.of(word("read"));
      case Message.ReadRepair _ -> List.of(word("read_repair"));
      case Message.WriteAck _ -> List.of(Cell.of("✓", Cell.REPLY));
      case Message.ReadReply reply ->
          List.of(new Cell(ROWS.get("read_reply"), value(reply), Cell.REPLY, 1));
    };
  }

  /// The sender's value, or an ellipsis if the reply holds only part of the sender's state.
  private static String value(Message.ReadReply reply) {
    return reply.entries().hash().equals(reply.hash())
        ? NumberText.of(reply.entries().value())
        : "…";
  }

  private static Cell word(String key) {
    return Cell.of(ROWS.get(key), Cell.NEUTRAL);
  }
}
