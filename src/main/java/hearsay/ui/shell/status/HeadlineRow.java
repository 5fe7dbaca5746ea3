package hearsay.ui.shell.status;

import hearsay.ui.draw.TextLines;
import hearsay.ui.model.narration.Headline;
import hearsay.ui.model.narration.Status;
import hearsay.ui.model.narration.VerdictViewModel;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
import javafx.scene.text.TextBoundsType;

/// Shares the message bar's first row between the headline and the totals, without changing a font.
/// The least important totals give way first, and then the headline's last clauses move to the
/// line. The result depends only on the texts and the room, and not on earlier layouts.
///
/// @param row holds `words`, `totals` and `button`
record HeadlineRow(
    VerdictViewModel status, HBox row, Label words, Label totals, Region button, Label line) {
  /// The least and most room that is kept for the totals, in ems of their own font.
  private static final int MIN_TOTALS_EM = 7;

  private static final int MAX_TOTALS_EM = 16;

  void bind() {
    Stream.<ObservableValue<?>>of(
            status.verdictProperty(),
            status.totalsProperty(),
            words.fontProperty(),
            words.lineSpacingProperty(),
            totals.fontProperty(),
            totals.lineSpacingProperty(),
            button.widthProperty(),
            row.widthProperty(),
            row.heightProperty(),
            row.spacingProperty())
        .forEach(cause -> cause.subscribe((_, _) -> share()));
    share();
  }

  private void share() {
    var room = row.getWidth() - button.getWidth() - 2 * row.getSpacing();
    var choices = Headline.choices(status.verdictProperty().get());
    var headline =
        choices.stream()
            .filter(it -> fits(words, it.words(), room))
            .findFirst()
            .orElse(choices.getLast());
    words.setText(headline.words());
    line.setText(headline.line());
    for (var text : totalsChoices()) {
      var width = totalsWidth(text);
      if (fits(totals, text, width) && fits(words, headline.words(), room - width)) {
        showTotals(text, width);
        return;
      }
    }
    showTotals("", 0);
  }

  private void showTotals(String text, double width) {
    totals.setText(text);
    totals.setMinWidth(width);
    totals.setVisible(!text.isEmpty());
  }

  /// Returns all totals, then all but the last, and so on. The first has a line of its own, so that
  /// a count after "1 − 1 = 0" does not read as a factor.
  private List<String> totalsChoices() {
    var parts = List.of(status.totalsProperty().get().split(Status.TOTALS_SEPARATOR, -1));
    var first = parts.getFirst().replaceAll(" ([−=]) ", "\u00a0$1\u00a0");
    return IntStream.iterate(parts.size(), count -> count > 0, count -> count - 1)
        .mapToObj(count -> (first + "\n" + String.join(", ", parts.subList(1, count))).strip())
        .toList();
  }

  /// Returns the least width at which the totals fit in the row's height, in pixels.
  private double totalsWidth(String text) {
    var em = totals.getFont().getSize();
    var ems = MIN_TOTALS_EM;
    while (ems < MAX_TOTALS_EM && !fits(totals, text, ems * em)) {
      ems++;
    }
    return Math.ceil(ems * em);
  }

  private boolean fits(Label label, String text, double width) {
    var ruler = new Text();
    ruler.setBoundsType(TextBoundsType.LOGICAL_VERTICAL_CENTER); // as in a label
    ruler.setFont(label.getFont());
    ruler.setLineSpacing(label.getLineSpacing());
    double room = Math.max(1, Math.floor(width));
    if (TextLines.isComplex(text)) {
      int lines = TextLines.wrapped(text, label.getFont(), room, Integer.MAX_VALUE).lines().size();
      ruler.setText("\n".repeat(lines - 1));
    } else {
      ruler.setText(text);
      ruler.setWrappingWidth(room);
    }
    return ruler.getLayoutBounds().getHeight() <= row.getHeight();
  }
}
