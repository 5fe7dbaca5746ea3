package hearsay.teach.lesson.record;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.ClusterStarted;
import hearsay.journal.event.Step;
import hearsay.journal.file.Recording;
import hearsay.teach.lesson.file.LessonCheck;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Generates a lesson from a recording. User actions become commands, and a new page starts at each
/// bookmark or period of inactivity. A bookmark's text becomes the page's text. If the text ends
/// with a question mark, it becomes a question instead.
public final class LessonRecorder {
  private static final Texts TEXTS = Texts.of(LessonRecorder.class);

  private LessonRecorder() {}

  /// Writes a lesson from a saved or live recording, test-runs the lesson and returns any problems.
  ///
  /// @throws IllegalArgumentException if the file name is invalid
  /// @throws IOException if the recording cannot become a lesson or the file cannot be written
  public static List<Problem> record(Recording recording, Path file) throws IOException {
    LessonFile.write(file, text(recording, LessonFile.id(file)));
    return LessonCheck.of(file, true);
  }

  /// Explains to the user why the journal cannot become a lesson, or returns empty if it can. Only
  /// the start of the journal is checked. Call this method before asking the user for a file name.
  public static Optional<String> unsuitableReason(Journal journal) {
    var first = journal.read(0, 1);
    if (first.isEmpty() || !(first.getFirst().event() instanceof ClusterStarted start)) {
      return Optional.of(TEXTS.get("record.forgotten"));
    }
    if (start.rule().isCustom()) {
      return Optional.of(TEXTS.get("record.custom"));
    }
    if (journal.isFork()) {
      return Optional.of(TEXTS.get("record.forked"));
    }
    return Optional.ofNullable(start.bug()).map(_ -> TEXTS.get("record.broken"));
  }

  static String text(Recording recording, String id) throws IOException {
    var journal = recording.journal().recordedUntil(recording.journal().end());
    var obstacle = unsuitableReason(journal);
    if (obstacle.isPresent()) {
      throw new IOException(obstacle.get());
    }
    var start = (ClusterStarted) journal.entry(0).event();
    var actions = new ArrayList<>(RecordedAction.of(journal));
    long end = journal.end();
    if (startsWithUpdates(journal, actions.isEmpty() ? end : actions.getFirst().begin())) {
      throw new IOException(TEXTS.get("record.forked"));
    }
    if (actions.isEmpty()) {
      throw new IOException(TEXTS.get("record.empty"));
    }
    if (journal.latest().isPaused()) { // a paused lesson could not finish
      actions.add(new RecordedAction(end - 1, new Step.Play()));
    }
    return Language.inEnglish( // generated lessons are in English
        () ->
            LessonWriter.of(
                id, start, RecordedPage.of(actions, recording.bookmarks(), journal, end)));
  }

  /// Whether a local node started with updates, from a log or a simulation, before `position`.
  private static boolean startsWithUpdates(Journal journal, long position) {
    return journal.read(0, (int) position).stream()
        .anyMatch(entry ->
            entry.event() instanceof JournalEvent.NodeStarted it
                && !it.isExternal()
                && it.state().version().signum() != 0);
  }
}
