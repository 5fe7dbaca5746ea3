package hearsay.teach.lesson.record;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.journal.event.Command;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.ClusterStarted;
import hearsay.journal.file.Session;
import hearsay.journal.snapshot.ClusterSnapshot;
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

  private static final int CHUNK = 4_096;

  private LessonRecorder() {}

  /// Writes a lesson from a saved or live session, test-runs the lesson and returns any problems.
  ///
  /// @throws IllegalArgumentException if the file name is invalid
  /// @throws IOException if the session cannot become a lesson or the file cannot be written
  public static List<Problem> record(Session session, Path file) throws IOException {
    LessonFile.write(file, text(session, LessonFile.id(file)));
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

  static String text(Session session, String id) throws IOException {
    var journal = session.journal();
    var obstacle = unsuitableReason(journal);
    if (obstacle.isPresent()) {
      throw new IOException(obstacle.get());
    }
    var entries = entries(journal);
    if (entries.isEmpty() || !(entries.getFirst().event() instanceof ClusterStarted start)) {
      throw new IOException(TEXTS.get("record.forgotten"));
    }
    int startupEnd = startupEnd(entries);
    if (!isBlank(journal.snapshotAt(startupEnd))) {
      throw new IOException(TEXTS.get("record.forked"));
    }
    var actions = ActionReader.read(entries);
    actions.removeIf(act -> act.begin() < startupEnd);
    if (actions.isEmpty()) {
      throw new IOException(TEXTS.get("record.empty"));
    }
    var end = entries.getLast().position() + 1;
    if (journal.snapshotAt(end).isPaused()) { // a paused lesson could not finish
      var last = entries.getLast();
      actions.add(new RecordedAction(last.position(), end, last.wallMillis(), new Command.Play()));
    }
    return Language.inEnglish( // generated lessons are in English
        () ->
            LessonWriter.of(
                id, start, RecordedPage.of(actions, session.bookmarks(), journal, end)));
  }

  /// Returns the journal position just after the cluster's start-up events. A real cluster records
  /// its nodes before its links; a simulation records the links first, then the nodes at the same
  /// timestamp.
  static int startupEnd(List<JournalEntry> entries) {
    int startupEnd = 0;
    boolean isLinked = false;
    for (int i = 0; i < entries.size(); i++) {
      var entry = entries.get(i);
      if (isLinked && entry.atNanos() > entries.getFirst().atNanos()) {
        break;
      }
      boolean isLinking = entry.event() instanceof JournalEvent.TopologyChanged;
      if (isLinking || entry.event() instanceof JournalEvent.NodeStarted) {
        startupEnd = i + 1;
      }
      isLinked |= isLinking;
    }
    return startupEnd;
  }

  /// Whether no running node has applied an update.
  static boolean isBlank(ClusterSnapshot cluster) {
    return cluster.running().stream().allMatch(node -> node.state().version().signum() == 0);
  }

  /// Returns all entries, or none if the start of the journal has been compacted.
  static List<JournalEntry> entries(Journal journal) {
    var entries = new ArrayList<JournalEntry>();
    long end = journal.end();
    while (entries.size() < end) {
      var next = journal.read(entries.size(), (int) Math.min(CHUNK, end - entries.size()));
      if (next.isEmpty() || next.getFirst().position() != entries.size()) {
        return List.of(); // compacted
      }
      entries.addAll(next);
    }
    return entries;
  }
}
