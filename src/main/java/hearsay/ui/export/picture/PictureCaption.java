package hearsay.ui.export.picture;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.ui.model.format.TimeFormat;
import hearsay.ui.model.setup.ClusterChoice;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The title and timestamp above an exported image. JavaFX thread only.
final class PictureCaption extends VBox {
  private static final Texts TEXTS = Texts.of(PictureCaption.class);

  /// The earliest timestamp that is shown with a date. Simulations and many traces start at time
  /// zero, so their dates would be meaningless.
  private static final long FIRST_DATE_MILLIS = TimeUnit.DAYS.toMillis(3_650);

  private final Journal journal;

  /// The journal's end position when the export began. A live journal keeps growing after that.
  private final long end;

  private final Label name;
  private final Label moment = new Label();

  PictureCaption(String title, Journal journal) {
    this.journal = journal;
    end = journal.end();
    name = new Label(ClusterChoice.titled(title, journal.latest()));
    name.getStyleClass().add("picture-title");
    name.setMaxWidth(Double.MAX_VALUE);
    HBox.setHgrow(name, Priority.ALWAYS);
    for (var label : List.of(name, moment)) {
      label.setWrapText(true);
      label.setMinHeight(Region.USE_PREF_SIZE);
    }
    getStyleClass().add("picture-caption");
    setStacked(false);
  }

  /// Puts the time below the title, or beside it.
  void setStacked(boolean isStacked) {
    var both = isStacked ? new VBox(name, moment) : new HBox(name, moment);
    both.getStyleClass().add("picture-heading");
    getChildren().setAll(both);
  }

  void show(String words) {
    moment.setText(words);
  }

  /// Describes the epoch time `nowMillis` or the time of the journal entry before `position`,
  /// whichever is later.
  String moment(long position, long nowMillis) {
    long last = Math.clamp(position - 1, journal.begin(), end - 1);
    long wallMillis = Math.max(nowMillis, journal.entry(last).wallMillis());
    var since = TimeFormat.since(Math.max(0, wallMillis - journal.originMillis()), 100);
    var words = TEXTS.get("moment", since, last + 1, end);
    return wallMillis < FIRST_DATE_MILLIS ? words : words + " · " + date(wallMillis);
  }

  private static String date(long wallMillis) {
    return DateTimeFormatter.ofLocalizedDateTime(FormatStyle.MEDIUM, FormatStyle.MEDIUM)
        .withLocale(Language.current())
        .format(Instant.ofEpochMilli(wallMillis).atZone(ZoneId.systemDefault()));
  }
}
