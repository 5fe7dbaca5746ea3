package hearsay.ui.graph.card;

import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Row;
import hearsay.ui.control.Tooltips;
import hearsay.ui.graph.model.CardContent;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.style.Styles;
import javafx.scene.Node;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/// The bottom of an operation-based counter's card: the node's vector, above a tray of fixed size
/// with its buffered operations. They are outlined, whereas messages on links are filled.
final class BufferBox extends Pane {
  private static final Texts STATE = Texts.of(BufferBox.class, "state");

  // Lengths in em.
  private static final double MARGIN = 0.45;
  private static final double PADDING = 0.3;
  private static final double SIGN = 0.7;

  /// An operation's vector is left out if its font would have to be smaller, in em.
  private static final double MIN_VECTOR_SIZE = 0.65;

  private double em;
  private double line;

  BufferBox(String node) {
    setId("buffer-" + node);
    getStyleClass().add("buffer-box");
    setManaged(false);
    Tooltips.install(this, () -> STATE.get("buffer.tip"));
  }

  void show(CardContent content, ShortNames names, CardMetrics card) {
    em = card.em();
    line = Math.rint(CardMetrics.BUFFER_LINE_EMS * em);
    var width = Math.floor(card.width() - 2 * MARGIN * em);
    var lines = card.bufferLines();
    resizeRelocate(
        Math.rint(MARGIN * em),
        Math.rint(card.faceHeight() - card.bufferHeight() - PADDING * em),
        width,
        (lines + 1) * line);
    Styles.toggle(this, "occupied", !content.rows(Kind.BUFFERED).isEmpty());
    getChildren().setAll(place(new Region(), "buffer-tray", 0, line, width, lines * line + 2));
    var vector = content.rows(Kind.DELIVERED).getFirst();
    var word = vector.label();
    var wordWidth = (FittedText.ems(word, false) * 0.9 + 2 * PADDING) * em;
    var hasWord = wordWidth + 0.8 * em * FittedText.ems(vector.content(), true) <= width;
    if (hasWord) {
      addNote(new FittedText(word, false, PADDING * em, line / 2, 0.9 * em, width));
    }
    getChildren()
        .add(
            rightAligned(
                vector.content(), true, width, 1.1 * em, hasWord ? width - wordWidth : width));
    fill(content, names, lines, width);
  }

  /// Lists the operations. A free line has the note, and the last row counts those left out.
  private void fill(CardContent content, ShortNames names, int lines, double width) {
    var operations = content.rows(Kind.BUFFERED);
    var total = content.buffered();
    var listed = total <= lines ? total : Math.max(1, lines - 1);
    var more = total > listed ? STATE.get("buffer.more", total - listed) : "";
    for (var i = 0; i < listed; i++) {
      var suffix = i == listed - 1 ? more : "";
      var row =
          row(
              operations.get(i).map(it -> FittedText.fitting(it, names, 0.4 * width / em)),
              suffix,
              width - 4);
      row.relocate(2, (i + 1) * line + 2);
      getChildren().add(row);
    }
    if (listed < lines) {
      var middle = (listed + lines + 2) * line / 2 + 1;
      var note = FittedText.fitting(content.rows(Kind.TEXT).getLast().label(), names, width / em);
      var text = new FittedText(note, false, 0, middle, 0.95 * em, width - 2 * PADDING * em);
      text.setLayoutX(Math.rint((width - text.width()) / 2));
      addNote(text);
    }
  }

  private void addNote(FittedText note) {
    note.face().getStyleClass().add("buffer-note");
    getChildren().add(note);
  }

  /// @param more replaces the vector, unless it is empty
  private Node row(Row operation, String more, double width) {
    var row = place(new Pane(), "buffered", 0, 0, width, line - 2);
    StateCell.colour(row, operation.cells().getFirst().colour());
    var size = Math.rint(SIGN * em);
    var sign =
        place(
            new Region(),
            "buffer-sign",
            Math.rint(PADDING * em),
            Math.rint((line - 2 - size) / 2),
            size,
            size);
    var x = size + 2 * PADDING * em;
    var title = new FittedText(operation.label(), true, x, line / 2 - 1, 1.05 * em, 0.55 * width);
    row.getChildren().addAll(sign, title);
    var rest = more.isEmpty() ? operation.content() : more;
    var room = width - x - title.width() - PADDING * em;
    if (more.isEmpty() && !fits(rest, room)) {
      rest = rest.replace(" ", "");
    }
    if (!more.isEmpty() || fits(rest, room)) {
      row.getChildren().add(rightAligned(rest, false, width, 1.05 * em, room));
    }
    return row;
  }

  private boolean fits(String vector, double room) {
    return MIN_VECTOR_SIZE * em * FittedText.ems(vector, false) <= room;
  }

  private FittedText rightAligned(
      String words, boolean isBold, double right, double size, double room) {
    var text = new FittedText(words, isBold, 0, line / 2 - 1, size, room - PADDING * em);
    text.setLayoutX(Math.rint(right - PADDING * em - text.width()));
    return text;
  }

  private static <T extends Region> T place(
      T part, String style, double x, double y, double width, double height) {
    part.setManaged(false);
    part.resizeRelocate(x, y, width, height);
    return Styles.styled(part, style);
  }
}
