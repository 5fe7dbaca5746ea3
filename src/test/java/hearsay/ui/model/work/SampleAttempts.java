package hearsay.ui.model.work;

import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.grade.SavedAnswers;
import hearsay.teach.lesson.grade.SavedAnswers.Result;
import hearsay.ui.model.work.SavedAttempt.Page;
import hearsay.ui.model.work.SavedAttempt.Seed;
import hearsay.ui.model.work.SavedAttempt.Version;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Makes attempts from a letter for each page: `r` is only read, `c` correct, `w` wrong, `s`
/// skipped, `h` a task done with a hint, and `m` one done after a mistake. `-` is a page that a
/// review does not ask, and `.` the task on which an unfinished attempt continues.
public final class SampleAttempts {
  private SampleAttempts() {}

  public static SavedAttempt of(String key, String pages, long workedMillis) {
    var asked = IntStream.rangeClosed(1, pages.length()).filter(it -> pages.charAt(it - 1) != '-');
    return new SavedAttempt(
        Entry.newId(),
        key,
        new Version(key, Map.of(), "hash", "steps", ""),
        Seed.of(1),
        pages.contains("-") ? asked.boxed().toList() : List.of(),
        !pages.endsWith("."),
        workedMillis,
        pages.chars().mapToObj(SampleAttempts::page).toList());
  }

  /// Returns an attempt that fits a bundled lesson. Its `pages` must have no answers.
  public static SavedAttempt atBundled(String id, String pages) {
    var read = LessonLibrary.open().find(id, 1).orElseThrow();
    var version = Version.of(read.lesson().orElseThrow(), Entry.LessonText.of(read.text()));
    return new SavedAttempt(
        Entry.newId(), id, version, Seed.of(1), List.of(), true, 1, of(id, pages, 1).pages());
  }

  private static Page page(int letter) {
    var result =
        switch (letter) {
          case 'r' -> Result.READ;
          case 'c' -> Result.CORRECT;
          case 'w', 'm' -> Result.WRONG;
          case 'h', '.' -> Result.DONE;
          default -> Result.UNANSWERED;
        };
    var answer = letter == 'c' ? "1" : letter == 'w' ? "2" : "";
    return new Page(
        new SavedAnswers.Work(answer, "", "", result, false, letter == 's'),
        answer.isEmpty() ? null : List.of(answer),
        null,
        List.of(),
        letter == 'h' ? 1 : 0,
        0);
  }
}
