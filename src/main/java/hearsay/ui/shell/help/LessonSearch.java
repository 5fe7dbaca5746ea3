package hearsay.ui.shell.help;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.base.text.Direction;
import hearsay.base.text.Texts;
import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Study;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionSearch.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.application.Platform;

/// The topics and lessons of the course as search results. The lessons' files are read in the
/// background, once, when the search first opens.
final class LessonSearch {
  private static final Texts TEXTS = Texts.of(LessonSearch.class);
  private static final Texts SEARCH = Texts.of(LessonSearch.class, "search");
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

  /// Passes the topics to `found` at once, so that each precedes a lesson with the same title. The
  /// lessons follow once they have been read, on the JavaFX thread.
  static void load(Lessons lessons, Consumer<List<Result>> found) {
    found.accept(Course.TOPICS.stream().map(each -> result(each, lessons)).toList());
    Executor thread = COURSE.isDone() ? Runnable::run : Platform::runLater;
    var _ =
        COURSE.thenAcceptAsync(
            course -> found.accept(course.stream().map(each -> result(each, lessons)).toList()),
            thread);
  }

  private static Result result(CourseTopic topic, Lessons lessons) {
    return new Result(
        Action.named(topic.title(), () -> open(topic, lessons.study()))
            .enabledIf(lessons::areOffered),
        SEARCH.get("topic", Course.TOPICS.indexOf(topic) + 1),
        topic.title(),
        "",
        "");
  }

  /// Opens the first part that is not done, or else the scenes.
  private static void open(CourseTopic topic, Study study) {
    var standing = study.planProperty().get().of(topic);
    var open = topic.parts().stream().filter(part -> !standing.isDone(part)).findFirst();
    study.open(topic, open.orElse(CourseTopic.Part.WATCH));
  }

  private static Result result(Lesson lesson, Lessons lessons) {
    var id = lesson.id();
    var title = lessons.text(lesson.title());
    return new Result(
        Action.named(title, () -> lessons.startBuiltIn(id)).enabledIf(lessons::areOffered),
        TEXTS.get("menu.lessons"),
        Direction.isolated(title),
        TEXTS.get("menu.lessons"),
        Course.summary(id));
  }
}
