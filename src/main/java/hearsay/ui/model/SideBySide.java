package hearsay.ui.model;

import hearsay.base.text.Texts;
import hearsay.journal.importer.SessionLoader;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.session.Sessions;
import hearsay.ui.model.settings.PaneChoice;
import hearsay.ui.model.setup.ClusterChoice;
import java.nio.file.Path;

/// Commands that show a pinned state or another recording beside the main view. Application thread
/// only.
public record SideBySide(
    Timeline timeline, Twin twin, PaneChoice panes, ClusterChoice choice, Sessions sessions) {
  private static final Texts TEXTS = Texts.of(SideBySide.class);

  /// Whether the main view shows a past state of the running cluster.
  public boolean isPast() {
    return !timeline.isLive() && !timeline.isRecording();
  }

  public boolean isComparing() {
    return twin.pinnedProperty().get();
  }

  /// Pins the displayed state beside the main view for comparison. If that state is in the past,
  /// the main view returns to the live cluster.
  public void pin() {
    inPlaceOfTwin(this::pinNow);
  }

  /// Runs `compare`. If that would replace a running comparison cluster, asks the user first.
  private void inPlaceOfTwin(Runnable compare) {
    Runnable inspected =
        () -> {
          panes.rightTabProperty().set(0); // the inspector lists the differences
          compare.run();
        };
    if (!twin.isRunning()) {
      inspected.run();
      return;
    }
    choice.ask(() -> TEXTS.get("beside.instead"), () -> TEXTS.get("beside.yes"), inspected);
  }

  private void pinNow() {
    var journal = timeline.journal();
    var position = timeline.positionProperty().get();
    var time = timeline.timeText();
    var isPast = isPast();
    sessions.make(
        TEXTS.get("beside.making"),
        progress -> journal.recordedUntil(position),
        moment -> {
          twin.pin(moment, false, () -> TEXTS.get("beside.moment", time));
          if (isPast) {
            timeline.backToLive();
          }
        },
        TEXTS.get("beside.failed"));
  }

  /// Opens a recording beside the main view. If the main view also shows a recording, the two are
  /// aligned by elapsed time. Otherwise, the opened recording is shown in its final state.
  public void open(Path file) {
    inPlaceOfTwin(() -> openNow(file));
  }

  private void openNow(Path file) {
    var name = String.valueOf(file.getFileName());
    sessions.make(
        TEXTS.get("session.opening", name),
        progress -> SessionLoader.read(file, progress).journal(),
        other -> twin.pin(other, true, () -> name),
        TEXTS.get("session.unopened", name));
  }

  public void end() {
    twin.end();
  }
}
