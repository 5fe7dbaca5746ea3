package hearsay.ui.graph.flight;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.protocol.Message;
import hearsay.journal.description.CustomState;
import hearsay.journal.description.Entry;
import hearsay.journal.description.OperationLabel;
import hearsay.journal.description.Replicas;
import hearsay.journal.snapshot.LostUpdates;
import hearsay.ui.draw.Palette;
import hearsay.ui.graph.style.NumberText;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/// What a message's badge shows: PN-counter entries, a versioned counter's version and value, a
/// cart, the state of a user's own rule, broadcast operations, or the purpose of a quorum message.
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

  /// One entry, the versioned pair, a word, or a line about a cart.
  ///
  /// @param colour the index of a node colour, [#NEUTRAL] or [#REPLY]
  /// @param updates the cell's weight in a stacked bar
  public record Cell(String label, String figure, int colour, double updates) {
    public static final int NEUTRAL = -1;
    public static final int REPLY = -2;

    int argb(Palette palette) {
      return switch (colour) {
        case NEUTRAL -> palette.ink();
        case REPLY -> palette.good();
        default -> palette.node(colour);
      };
    }
  }

  private static final Texts BADGES = Texts.of(MessageContent.class, "badges");
  private static final int MAX_LABEL_LENGTH = 7;
  private static final int MAX_PRINTED_LENGTH = 16;
  private static final int MAX_OPERATION_LINES = 3;

  public MessageContent {
    cells = List.copyOf(cells);
  }

  public boolean isBar() {
    return form == Form.BAR;
  }

  /// Returns the badge for a message.
  ///
  /// @param maxCells the number of entries above which a stacked bar is drawn. Unless a whole row
  ///   fits, a cart shows only its items, and a user's own counter only its value.
  public static MessageContent of(Message message, Replicas replicas, int maxCells) {
    if (message instanceof Message.Quorum quorum) {
      return ofQuorum(quorum, replicas);
    }
    if (message instanceof Message.Cart cart) {
      return CartBadge.of(cart.state().view(), replicas, maxCells < Replicas.MAX_ROW_ENTRIES);
    }
    if (message instanceof Message.CustomCounter custom) {
      return ofCustom(custom.state(), maxCells < Replicas.MAX_ROW_ENTRIES);
    }
    if (message instanceof Message.OfOperations operations) {
      return ofOperations(operations, replicas, maxCells);
    }
    var pair = LostUpdates.carried(message);
    var cells =
        pair == null
            ? replicas.entries(message).stream().map(MessageContent::cell).toList()
            : List.of(
                new Cell(
                    "v" + NumberText.of(pair.version()), number(pair.counter()), Cell.NEUTRAL, 1));
    return new MessageContent(cells, cells.size() > maxCells ? Form.BAR : Form.GRID);
  }

  /// Shows each amount with its vector. Only a resend names its operations, because a broadcast has
  /// its operation's name.
  private static MessageContent ofOperations(
      Message.OfOperations message, Replicas replicas, int maxCells) {
    var all = replicas.broadcasts().orElse(null);
    var operations = message.operations();
    if (all == null || operations.isEmpty()) {
      return NONE;
    }
    var hasVectors = maxCells >= Replicas.MAX_ROW_ENTRIES || all.columns().size() <= maxCells;
    var listed =
        operations.size() > MAX_OPERATION_LINES ? MAX_OPERATION_LINES - 1 : operations.size();
    var lines = new ArrayList<Cell>();
    for (var operation : operations.subList(0, listed)) {
      var label = OperationLabel.of(operation, all, replicas);
      var vector = hasVectors ? label.vector() : "";
      lines.add(
          message instanceof Message.Resend
              ? new Cell(vector, label.title(), Cell.NEUTRAL, 1)
              : new Cell(vector, label.amount(), label.colour(), 1));
    }
    if (listed < operations.size()) {
      lines.add(new Cell(BADGES.get("more", operations.size() - listed), "", Cell.NEUTRAL, 1));
    }
    return new MessageContent(lines, Form.LINES);
  }

  /// Returns the badge for a user's own counter. A brief badge has only the value.
  public static MessageContent ofCustom(CustomCounterState state, boolean isBrief) {
    var value = new Cell("", NumberText.of(state.value()), Cell.NEUTRAL, 1);
    var isValueEnough = isBrief || state.text().equals(state.value().toString());
    return new MessageContent(
        isValueEnough ? List.of(value) : List.of(value, printed(state.text())), Form.LINES);
  }

  /// Returns the line for the state of a user's own rule.
  static Cell printed(String text) {
    return new Cell(CustomState.line(text, MAX_PRINTED_LENGTH), "", Cell.NEUTRAL, 1);
  }

  /// Names a quorum request, or shows the answer in a reply. A write also shows its entry.
  public static MessageContent ofQuorum(Message.Quorum message, Replicas replicas) {
    var cells =
        switch (message) {
          case Message.Write write when write.entries().size() == 1 ->
              List.of(word("write"), cell(replicas.entries(write).getFirst()));
          case Message.Write _ -> List.of(word("write"));
          case Message.Read _ -> List.of(word("read"));
          case Message.ReadRepair _ -> List.of(word("read_repair"));
          case Message.WriteAck _ -> List.of(new Cell("", "✓", Cell.REPLY, 1));
          case Message.ReadReply reply ->
              List.of(new Cell(BADGES.get("read_reply"), value(reply), Cell.REPLY, 1));
        };
    return new MessageContent(cells, Form.GRID);
  }

  /// The sender's value, or an ellipsis if the reply holds only part of the sender's state.
  private static String value(Message.ReadReply reply) {
    return reply.entries().hash().equals(reply.hash())
        ? NumberText.of(reply.entries().value())
        : "…";
  }

  private static Cell word(String key) {
    return new Cell("", BADGES.get(key), Cell.NEUTRAL, 1);
  }

  private static Cell cell(Entry entry) {
    var decrements = entry.decrements() == 0 ? "" : "−" + number(entry.decrements());
    return new Cell(
        shortened(entry.label()),
        number(entry.increments()) + decrements,
        entry.colour(),
        (double) entry.increments() + entry.decrements());
  }

  /// Keeps both ends of a long name, because names often differ only in a suffix.
  private static String shortened(String label) {
    var points = label.codePoints().toArray();
    var half = MAX_LABEL_LENGTH / 2;
    return points.length <= MAX_LABEL_LENGTH
        ? label
        : new String(points, 0, half) + "…" + new String(points, points.length - half, half);
  }

  private static String number(long value) {
    return NumberText.of(BigInteger.valueOf(value));
  }
}
