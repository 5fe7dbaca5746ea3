package hearsay.ui.model.recording;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.journal.RowOrder;
import hearsay.journal.file.Recording;
import hearsay.run.Run;
import hearsay.ui.model.format.LocalizedProperty;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.collections.ObservableMap;

/// The window state that a recording stores: journal, bookmarks, node positions and row order.
/// Closing a recording restores the running cluster's window state. Application thread only.
public final class ShownRecording {
  private static final Texts TEXTS = Texts.of(ShownRecording.class);

  private final Timeline timeline;
  private final Appearance appearance;
  private final ObservableMap<String, double[]> positions;
  private final ObjectProperty<RowOrder> rowOrder;
  private final LocalizedProperty title = new LocalizedProperty();

  public ShownRecording(
      Timeline timeline,
      Appearance appearance,
      ObservableMap<String, double[]> positions,
      ObjectProperty<RowOrder> rowOrder) {
    this.timeline = timeline;
    this.appearance = appearance;
    this.positions = positions;
    this.rowOrder = rowOrder;
    timeline.runProperty().subscribe(this::onRunChanged);
  }

  ReadOnlyStringProperty titleProperty() {
    return title.property();
  }

  Recording current() {
    return new Recording(
        timeline.journal(),
        timeline.bookmarks(),
        places(positions),
        rowOrder.get(),
        System.currentTimeMillis());
  }

  /// Returns the recording of any run, as it was last shown.
  Recording of(Run run) {
    return run.equals(timeline.run())
        ? current()
        : new Recording(
            run.journal(),
            run.bookmarks(),
            run.layout().equals(timeline.run().layout()) ? layout() : run.layout().places,
            run.rows(),
            System.currentTimeMillis());
  }

  Map<String, Recording.Position> layout() {
    return places(positions);
  }

  private static Map<String, Recording.Position> places(Map<String, double[]> positions) {
    var places = new HashMap<String, Recording.Position>();
    positions.forEach((node, at) ->
        places.put(node, new Recording.Position(Math.clamp(at[0], 0, 1), Math.clamp(at[1], 0, 1))));
    return places;
  }

  private void onRunChanged(Run before, Run now) {
    if (!before.layout().equals(now.layout())) {
      before.layout().places = places(positions);
      positions.clear();
      now.layout().places.forEach((node, at) -> positions.put(node, new double[] {at.x(), at.y()}));
    }
    rowOrder.set(now.rows());
    now.title().ifPresentOrElse(title::set, title::clear);
  }

  /// Shows the details, which include the timeline, until the recording is left. That would give
  /// away the ending of a story, or of a run that waits at its start, so they keep the user's
  /// choice. An imported trace has no ending to give away.
  void ensureTimelineVisible() {
    var isPresented =
        timeline.isRecordedStory()
            || (timeline.isStoppedAtStart() && !timeline.journal().latest().isTraced());
    appearance
        .levelPreference()
        .limitTo(isPresented ? List.of() : List.of(DetailLevel.EXPLORE), true);
  }

  static String title(String name, long savedMillis) {
    var date =
        DateTimeFormatter.ofLocalizedDateTime(FormatStyle.MEDIUM, FormatStyle.SHORT)
            .withLocale(Language.current())
            .format(Instant.ofEpochMilli(savedMillis).atZone(ZoneId.systemDefault()));
    return savedMillis == Recording.NO_TIMESTAMP ? name : TEXTS.get("session.title", name, date);
  }
}
