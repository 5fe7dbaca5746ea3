package hearsay.ui.model.lesson;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.file.Problem;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.task.BackgroundWork;
import hearsay.ui.model.task.PendingCommand;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// A background loader for built-in lessons and lesson files. Each load picks a random variant of
/// the lesson unless a seed is set. Application thread only.
final class LessonLoader {
  private static final Texts TEXTS = Texts.of(LessonLoader.class);

  /// The IDs of the core lessons, in teaching order. The lesson chooser lists these lessons first.
  private static final List<String> CORE =
      List.of(
          "one-click",
          "two-at-once",
          "partition-and-heal",
          "merge-maximum",
          "decrements",
          "happens-before",
          "cant-have-it-all");

  private final BackgroundWork reading = new BackgroundWork();
  private final Consumer<Notice> onError;
  private volatile LongSupplier seeds = System::nanoTime;

  LessonLoader(Consumer<Notice> onError) {
    this.onError = onError;
  }

  void useSeed(long seed) {
    seeds = () -> seed;
  }

  /// Loads the built-in lessons in menu order, and passes them to `found` on a later frame.
  void loadAll(Consumer<List<Lesson>> found) {
    reading.begin(
        TEXTS.get("lessons.reading"),
        progress -> {
          var lessons = readAll();
          return () -> found.accept(lessons);
        },
        this::failed);
  }

  private List<Lesson> readAll() {
    var library = LessonLibrary.open();
    return library.ids().stream()
        .flatMap(id -> library.find(id, seeds.getAsLong()).stream())
        .flatMap(read -> read.lesson().stream())
        .sorted(
            Comparator.comparing(Lesson::kind)
                .thenComparingInt(
                    lesson -> CORE.contains(lesson.id()) ? CORE.indexOf(lesson.id()) : CORE.size())
                .thenComparingInt(Lesson::minutes))
        .toList();
  }

  /// Loads a lesson file and, if it is valid, passes it to `found` on a later frame.
  void load(Path file, BiConsumer<Lesson, LessonWatch> found) {
    var watch = new LessonWatch(file, seeds.getAsLong());
    reading.begin(
        TEXTS.get("lessons.reading.file", file.getFileName()),
        progress -> {
          var read = watch.read();
          return () ->
              read.lesson()
                  .ifPresentOrElse(
                      lesson -> found.accept(lesson, watch), () -> refuse(read.problems()));
        },
        this::failed);
  }

  private void refuse(List<Problem> problems) {
    onError.accept(
        Notice.warning(
            TEXTS.phrase("lessons.problem", problems.getFirst()),
            problems.size() == 1 ? "" : TEXTS.get("lessons.problems", problems.size())));
  }

  private void failed(Throwable failure) {
    onError.accept(
        Notice.warning(
            TEXTS.phrase("lessons.failed", PendingCommand.reason(failure)),
            TEXTS.phrase("lessons.remedy")));
  }

  void onFrame() {
    reading.onFrame();
  }
}
