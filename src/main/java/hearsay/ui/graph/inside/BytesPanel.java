package hearsay.ui.graph.inside;

import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.ui.draw.FittedLine;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.Surface.Anchor;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.model.bytes.ByteField;
import hearsay.ui.model.bytes.MessageBytes;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The bytes of one message, large and coloured by field. The sender's address, which precedes them
/// on the socket, stands apart beside or below the title. The panel draws its own frame.
///
/// @param title names the message, or says why there are no bytes
public record BytesPanel(String title, @Nullable MessageBytes bytes, ShortNames names)
    implements Panel {
  private static final Texts BYTES = Texts.of(BytesPanel.class, "bytes");

  /// The font size of the title, as a share of the panel's height and at most of its width.
  private static final double TITLE_OF_HEIGHT = 0.165;

  private static final double TITLE_OF_WIDTH = 0.036;

  /// A panel gives the sender a line if it has this share of its width, and this many pixels.
  private static final double HIGH_OF_WIDTH = 0.16;

  private static final double MIN_HIGH = 170;

  private static final double TITLE_OF_HIGH = 0.12;

  /// A box for smaller text than this, such as that of a view without a size, stays empty.
  private static final double MIN_EM = 4;

  private static final int MAX_SPOKEN_FIELDS = 16;

  @Override
  public void paint(Surface surface, Box box, Palette palette, double smallest) {
    var isHigh = smallest == 0 && box.height() >= Math.max(MIN_HIGH, HIGH_OF_WIDTH * box.width());
    var fitting =
        Math.min(
            (isHigh ? TITLE_OF_HIGH : TITLE_OF_HEIGHT) * box.height(),
            TITLE_OF_WIDTH * box.width());
    var em = Math.max(smallest, Math.rint(fitting));
    if (em < MIN_EM) {
      return;
    }
    var at = box.center();
    box.draw(surface, em / 2, 0, palette.surface());
    box.draw(surface, em / 2, 1, palette.line());
    var left = box.x() + 0.7 * em;
    var width = box.width() - 1.4 * em;
    if (bytes == null) {
      var hint = FittedLine.of(title, 0.9 * em, width, smallest);
      hint.draw(surface, at.x(), at.y() + hint.size() / 3, Anchor.MIDDLE, false, palette.muted());
      return;
    }
    var name = FittedLine.of(title, names, em, (isHigh ? 1 : 0.68) * width, smallest);
    var baseline = box.y() + 1.3 * em;
    name.draw(surface, left, baseline, Anchor.START, true, palette.ink());
    if (isHigh) {
      baseline += 1.35 * em;
      sender(bytes, width, 1.2 * em, smallest)
          .draw(surface, left, baseline, Anchor.START, false, palette.ink());
    } else {
      sender(bytes, width - name.width() - em / 2, em, smallest)
          .draw(surface, left + width, baseline, Anchor.END, false, palette.muted());
    }
    var top = baseline + 0.45 * em;
    var row = new Box(left, top, width, box.bottom() - 0.1 * em - top);
    BytesRow.fitting(bytes.message(), row, smallest).paint(surface, row, palette);
  }

  /// The digits are left out where they do not fit.
  private static FittedLine sender(MessageBytes bytes, double width, double em, double smallest) {
    var length = MessageBytes.length(bytes.sender());
    var hex = MessageBytes.hex(bytes.sender());
    var words = BYTES.get("sender", length);
    var size = Math.max(smallest, Math.rint(0.8 * em));
    if (TextWidth.of(words + ": " + hex, size) > width) {
      words = BYTES.get("sender.short", length);
    }
    var fitting = TextWidth.fittingSize(words + ": " + hex, size, width);
    var text = fitting >= Math.max(smallest, 0.55 * em) ? words + ": " + hex : words;
    return FittedLine.of(text, size, width, smallest);
  }

  @Override
  public String text() {
    if (bytes == null) {
      return title;
    }
    var fields =
        bytes.message().stream()
            .filter(it -> !it.isQuiet())
            .limit(MAX_SPOKEN_FIELDS)
            .map(ByteField::caption)
            .collect(Collectors.joining(", "));
    var sender = BYTES.get("sender", MessageBytes.length(bytes.sender()));
    return BYTES.get("spoken", title + ", " + sender, fields);
  }
}
