package hearsay.ui.shell.help;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.base.text.Direction;
import hearsay.base.text.Texts;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionSearch.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javafx.application.Platform;

/// The lessons of the course as search results. Their files are read in the background, once, when
/// the search first opens.
final class LessonSearch {
  private static final Texts TEXTS = Texts.of(LessonSearch.class);
  private static final CompletableFuture<List<Lesson>> COURSE = readInBackground();

  private LessonSearch() {}

  private static CompletableFuture<List<Lesson>> readInBackground() {
    try (var thread = new SerialExecutor("hearsay-files")) {
      return thread.submit(LessonSearch::read);
    }
  }

  private static List<Lesson> read() {
    var library = LessonLibrary.open();
    return Course.LESSONS.stream()
        .flatMap(id -> library.find(id, 0).stream()) // any variant has the title
        .flatMap(file -> file.lesson().stream())
        .toList();
  }

  /// Passes the results to `found` later, on the JavaFX thread.
  static void load(Lessons lessons, Consumer<List<Result>> found) {
    var _ =
        COURSE.thenAccept(
            course ->
                Platform.runLater(
                    () ->
                        found.accept(course.stream().map(each -> result(each, lessons)).toList())));
  }

  private static Result result(Lesson lesson, Lessons lessons) {
    var id = lesson.id();
    var title = lessons.text(lesson.title());
    return new Result(
        Action.named(title, () -> lessons.startBuiltIn(id)).enabledIf(lessons::areOffered),
        TEXTS.get("menu.course"),
        Direction.isolated(title),
        TEXTS.get("menu.lessons"),
        Course.summary(id));
  }
}
