package hearsay.ui.graph.flight;

import hearsay.engine.protocol.Message;
import hearsay.journal.snapshot.LostUpdates;
import hearsay.ui.draw.Palette;
import hearsay.ui.graph.style.NumberText;
import hearsay.ui.model.entry.Entry;
import hearsay.ui.model.entry.Replicas;
import java.math.BigInteger;
import java.util.List;

/// What a message's badge shows: PN-counter entries, or a versioned counter's version and value.
///
/// @param isBar whether the cells are drawn as a stacked bar without text
public record MessageContent(List<Cell> cells, boolean isBar) {
  /// The content of a message that is drawn as a dot.
  public static final MessageContent NONE = new MessageContent(List.of(), false);

  /// One entry, or the versioned pair.
  ///
  /// @param colour the index of a node colour, or [#NEUTRAL]
  /// @param updates the cell's weight in a stacked bar
  public record Cell(String label, String figure, int colour, double updates) {
    public static final int NEUTRAL = -1;

    int argb(Palette palette) {
      return colour == NEUTRAL ? palette.ink() : palette.node(colour);
    }
  }

  private static final int MAX_LABEL_LENGTH = 7;

  public MessageContent {
    cells = List.copyOf(cells);
  }

  /// @param maxCells the number of entries above which a stacked bar is drawn
  static MessageContent of(Message message, Replicas replicas, int maxCells) {
    var pair = LostUpdates.carried(message);
    var cells =
        pair == null
            ? replicas.entries(message).stream().map(MessageContent::cell).toList()
            : List.of(
                new Cell(
                    "v" + NumberText.of(pair.version()), number(pair.counter()), Cell.NEUTRAL, 1));
    return new MessageContent(cells, cells.size() > maxCells);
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
