package hearsay.lab;

import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.file.Session;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.collections.ObservableMap;
import org.jspecify.annotations.Nullable;

/// What a session holds of the window: journal, bookmarks, where nodes were put and the order of
/// their lines. A recording takes the place of all that, and gives it back. Application thread
/// only.
final class ShownSession {
  private final Timeline timeline;
  private final Appearance appearance;
  private final ObservableMap<String, double[]> positions;
  private final LineChoice lines;
  private final LastingWords recording = new LastingWords();

  /// Where the running cluster's nodes were put, while a recording is shown.
  private Map<String, double[]> stashedPositions = Map.of();

  private Supplier<String> title = () -> "";

  /// The notes of the recording that is shown, as they are kept somewhere else; null if it is not.
  private @Nullable List<Bookmark> savedNotes = List.of();

  private @Nullable Left left;

  /// A recording that was put away with something in it that is nowhere else.
  record Left(Supplier<String> title, Session session) {}

  ShownSession(
      Timeline timeline,
      Appearance appearance,
      ObservableMap<String, double[]> positions,
      LineChoice lines) {
    this.timeline = timeline;
    this.appearance = appearance;
    this.positions = positions;
    this.lines = lines;
  }

  /// The title of the recording that is shown; empty if none is.
  ReadOnlyStringProperty titleProperty() {
    return recording.property();
  }

  /// What is shown, as a session.
  Session present() {
    return new Session(
        timeline.journal(),
        timeline.bookmarks(),
        places(positions),
        lines.order(),
        System.currentTimeMillis());
  }

  /// Where nodes were put in what is shown.
  Map<String, Session.Place> layout() {
    return places(positions);
  }

  private static Map<String, Session.Place> places(Map<String, double[]> positions) {
    var places = new HashMap<String, Session.Place>();
    positions.forEach(
        (node, at) ->
            places.put(node, new Session.Place(Math.clamp(at[0], 0, 1), Math.clamp(at[1], 0, 1))));
    return places;
  }

  /// Makes a session of a cluster that has just ended, as it was laid out.
  Supplier<Session> keep(EndedRun run, List<Bookmark> bookmarks) {
    var own = recording.property().get().isEmpty() ? positions : stashedPositions;
    return run.kept(bookmarks, places(own), lines);
  }

  void show(Supplier<String> title, Session session) {
    if (!timeline.isRecording()) {
      stashedPositions = Map.copyOf(positions);
    }
    keepIfUnsaved();
    this.title = title;
    positions.clear();
    session.layout().forEach((node, at) -> positions.put(node, new double[] {at.x(), at.y()}));
    lines.adopt(session.journal(), session.lines());
    timeline.open(session.journal(), session.bookmarks());
    savedNotes = List.copyOf(timeline.bookmarks());
    recording.say(title);
  }

  /// The last one of them; none once it is shown again.
  Optional<Left> left() {
    return Optional.ofNullable(left);
  }

  /// Shows it again, as it was.
  void showLeft() {
    var back = left;
    if (back != null) {
      left = null;
      show(back.title(), back.session());
      unsaved(back.title());
    }
  }

  /// The recording that is shown is nowhere else from now on, and goes by this title.
  void unsaved(Supplier<String> called) {
    title = called;
    savedNotes = null;
  }

  /// These notes on this journal are in a file now.
  void saved(Journal journal, List<Bookmark> notes) {
    if (timeline.isRecording() && timeline.journal() == journal) {
      savedNotes = notes;
    }
  }

  private boolean keepIfUnsaved() {
    var isUnsaved =
        !recording.property().get().isEmpty() && !timeline.bookmarks().equals(savedNotes);
    if (isUnsaved) {
      left = new Left(title, present());
    }
    return isUnsaved;
  }

  /// In a lecture there is no way to look around in the past.
  void explore() {
    if (appearance.levelProperty().get() == LabViewModel.Level.LECTURE) {
      appearance.levelProperty().set(LabViewModel.Level.EXPLORE);
    }
  }

  /// The running cluster has its layout again.
  ///
  /// @return whether a recording is [#left] for that
  boolean forgetRecording() {
    var isLeft = keepIfUnsaved();
    if (!recording.property().get().isEmpty()) {
      recording.clear();
      positions.clear();
      positions.putAll(stashedPositions);
      stashedPositions = Map.of();
    }
    return isLeft;
  }
}
