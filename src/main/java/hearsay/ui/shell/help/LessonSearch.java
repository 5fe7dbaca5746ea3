package hearsay.ui.shell.help;

import hearsay.base.text.Direction;
import hearsay.base.text.Texts;
import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.lesson.Lesson;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Study;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionSearch.Result;
import java.util.List;
import java.util.function.Consumer;

/// The topics and lessons of the course as search results.
final class LessonSearch {
  private static final Texts TEXTS = Texts.of(LessonSearch.class);
  private static final Texts SEARCH = Texts.of(LessonSearch.class, "search");

  private LessonSearch() {}

  static List<Result> topics(Lessons lessons, Study study) {
    return Course.TOPICS.stream().map(each -> result(each, lessons, study)).toList();
  }

  /// Passes the lessons to `found` once they have been read.
  static void load(Lessons lessons, Consumer<List<Result>> found) {
    lessons
        .contents()
        .loadLessons(all -> found.accept(all.stream().map(each -> result(each, lessons)).toList()));
  }

  private static Result result(CourseTopic topic, Lessons lessons, Study study) {
    return new Result(
        Action.named(topic.title(), () -> open(topic, study)).enabledIf(lessons::areOffered),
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
        Action.named(title, () -> lessons.opener().resume(id)).enabledIf(lessons::areOffered),
        TEXTS.get("menu.lessons"),
        Direction.isolated(title),
        TEXTS.get("menu.lessons"),
        Course.summary(id));
  }
}
