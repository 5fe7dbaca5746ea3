package hearsay.ui.model.lesson;

import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.model.lesson.LessonLoader.Loaded;
import hearsay.ui.model.work.Entry;
import hearsay.ui.model.work.Entry.LessonText;
import hearsay.ui.model.work.SavedAttempt;
import hearsay.ui.model.work.SavedAttempt.Version;
import hearsay.ui.model.work.SavedPages;
import hearsay.ui.model.work.StudentWork;
import org.jspecify.annotations.Nullable;

/// Stores the attempt at one opening of one version of a lesson. It has an ID of its own, so the
/// attempt that it continues stays as it is. Application thread only.
final class AttemptKeeper {
  private final StudentWork work;
  private final Loaded open;
  private final LessonText text;
  private final Version version;
  private final String id = Entry.newId();

  /// What the store has of the attempt, which at first is the one that it continues.
  private @Nullable SavedAttempt kept;

  AttemptKeeper(StudentWork work, Loaded open, @Nullable SavedAttempt continued) {
    this.work = work;
    this.open = open;
    text = LessonText.of(open.text());
    version = Version.of(open.lesson(), text);
    kept = continued;
  }

  @Nullable SavedAttempt kept() {
    return kept;
  }

  void keep(Progress checkpoint) {
    var before = kept;
    var next =
        new SavedAttempt(
            id,
            open.key(),
            version,
            open.seed(),
            checkpoint.review(),
            checkpoint.phase() == Phase.FINISHED,
            0,
            SavedPages.of(open.lesson(), checkpoint.visits()));
    if (!next.ownPages().isEmpty()) {
      boolean isOld =
          before != null && before.hasWork() && before.ownPages().containsAll(next.ownPages());
      next = next.with(id, before != null && isOld ? before.workedMillis() : work.nextMillis());
      if (!open.text().isEmpty()) {
        work.add(text);
      }
    }
    // An attempt from another place is not stored under this lesson's key yet.
    if (before == null
        || !work.get().contains(before)
        || !next.equals(before.with(id, before.workedMillis()))) {
      kept = next;
      work.add(next);
    }
  }

  /// Takes back an attempt in which a class votes, because it is nobody's. One in which somebody
  /// has answered stays as it was before the vote.
  void withdraw() {
    var shown = kept;
    if (shown != null
        && shown.id().equals(id)
        && shown.pages().stream().allMatch(page -> page.answer() == null)) {
      kept = null;
      work.add(shown.withdrawn());
    }
  }
}
