package hearsay.ui.model.history;

import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.analysis.VisibleSteps;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A recording of a story, which has a bookmark after each step. Only the bookmarks tell the steps
/// apart, because a step such as `n1>n2` or `n1:restart` takes two moves.
///
/// @param start the position before the first step
/// @param steps the bookmarks that are named after steps, in order
record RecordedStory(long start, List<Bookmark> steps) {
  private static final Pattern STEP = Pattern.compile("[nm][0-9]+[-+>:]\\S+");

  /// The first step follows the start of at most 12 nodes, so it is among this many entries.
  private static final int MAX_START_ENTRIES = 2_000;

  /// Returns the story, or empty unless a step's bookmark follows all that happens.
  static Optional<RecordedStory> of(Journal journal, List<Bookmark> marks) {
    var steps = marks.stream().filter(mark -> STEP.matcher(mark.name()).matches()).toList();
    if (steps.isEmpty() || VisibleSteps.after(journal, steps.getLast().position()).isPresent()) {
      return Optional.empty();
    }
    return journal.read(journal.begin(), MAX_START_ENTRIES).stream()
        .filter(RecordedStory::isAction)
        .findFirst()
        .map(first -> new RecordedStory(first.position(), steps));
  }

  /// Whether the entry shows that the cluster has finished starting and is being used.
  static boolean isAction(JournalEntry entry) {
    return entry.event() instanceof JournalEvent.Moved
        || entry.event() instanceof JournalEvent.OperationClicked
        || entry.event() instanceof JournalEvent.NodeCrashed;
  }

  long after(long position) {
    return steps.stream()
        .mapToLong(Bookmark::position)
        .filter(end -> end > position)
        .min()
        .orElse(position);
  }

  long before(long position) {
    long shown = Math.min(position, steps.getLast().position());
    return steps.stream()
        .mapToLong(Bookmark::position)
        .filter(end -> end < shown)
        .max()
        .orElse(start);
  }
}
