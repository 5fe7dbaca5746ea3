package hearsay.ui.shell.help;

import hearsay.base.text.Direction;
import hearsay.base.text.Texts;
import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.lesson.Lesson;
import hearsay.ui.model.RunCommands;
import hearsay.ui.model.lesson.LectureScene;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Study;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionSearch.Result;
import java.util.List;
import java.util.function.Consumer;

/// The topics, scenes and lessons of the course as search results.
public record LessonSearch(Lessons lessons, Study study, RunCommands run) {
  private static final Texts TEXTS = Texts.of(LessonSearch.class);
  private static final Texts SEARCH = Texts.of(LessonSearch.class, "search");

  /// Passes the topics, scenes and lessons to `found`, each once they have been read. The lessons
  /// are read last, when the search is on the screen.
  void load(Consumer<List<Result>> found) {
    var contents = lessons.contents();
    found.accept(Course.TOPICS.stream().map(this::result).toList());
    contents.loadScenes(scenes -> {
      found.accept(scenes.stream().filter(LectureScene::hasConcept).map(this::result).toList());
      contents.loadLessons(all -> found.accept(all.stream().map(this::result).toList()));
    });
  }

  private Result result(LectureScene scene) {
    return new Result(
        Action.named(scene.concept(), () -> run.present(scene.lecture(), scene.index()))
            .enabledIf(lessons::areOffered),
        TEXTS.get("menu.course"),
        SEARCH.get("scene", scene.concept(), scene.title()),
        scene.title(),
        "");
  }

  private Result result(CourseTopic topic) {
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

  private Result result(Lesson lesson) {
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
