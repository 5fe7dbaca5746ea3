package hearsay.ui.model.work;

import static java.util.stream.Collectors.toSet;

import hearsay.ui.model.work.Entry.Dated;
import hearsay.ui.model.work.Entry.Fact;
import hearsay.ui.model.work.Entry.LessonText;
import hearsay.ui.model.work.Entry.Place;
import hearsay.ui.model.work.Entry.Score;
import java.util.Optional;
import java.util.Set;

/// Selects the work that leaves a computer in a progress file. It has no paths, and nothing that
/// the student has only opened.
public final class WorkCopy {
  private WorkCopy() {}

  public static Work of(Work work) {
    var texts =
        work.attempts().filter(Entry::hasWork).map(it -> it.version().text()).collect(toSet());
    return Work.NONE.with(
        work.entries().stream()
            .flatMap(it ->
                copy(it.entry(), work, texts).map(own -> new Dated(it.millis(), own)).stream())
            .toList());
  }

  private static Optional<Entry> copy(Entry entry, Work work, Set<String> texts) {
    return switch (entry) {
      case SavedAttempt it ->
          when(
              it.hasWork() || (it.isFinished() && !SavedAttempt.isFile(it.key())),
              it.withoutPath());
      case SavedProblem it -> when(it.hasWork() || it.isHelped(), it);
      case Fact it ->
          when(
              it.kind() == Fact.Kind.WATCHED || (it.hasWork() && !SavedAttempt.isFile(it.name())),
              it);
      case Score it -> when(!SavedAttempt.isFile(it.lesson()), it);
      case LessonText it -> when(texts.contains(it.id()), it);
      case Place it -> {
        var other = work.answered(it.otherLesson()).findFirst();
        yield Optional.of(it.withOtherLesson(other.map(at -> at.withoutPath().key()).orElse("")));
      }
    };
  }

  private static Optional<Entry> when(boolean isCopied, Entry entry) {
    return isCopied ? Optional.of(entry) : Optional.empty();
  }
}
