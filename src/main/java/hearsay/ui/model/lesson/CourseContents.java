package hearsay.ui.model.lesson;

import hearsay.base.text.Texts;
import hearsay.story.FileKind;
import hearsay.story.StoryException;
import hearsay.story.StoryFile;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.settings.UserActivity;
import hearsay.ui.model.task.BackgroundWork;
import hearsay.ui.model.work.StudentWork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.collections.ObservableList;

/// View model of the course panel: its selected tab, and what it and the search list. Application
/// thread only.
public final class CourseContents {
  private static final Texts TEXTS = Texts.of(CourseContents.class);

  public static final int PRESENT_TAB = 0;
  public static final int STUDY_TAB = 1;

  /// The name of each tab in the settings.
  private static final List<String> TABS = List.of("present", "study");

  private final UserActivity activity;
  private final Notices notices;
  private final BackgroundWork reading = new BackgroundWork();
  private final IntegerProperty tab = new SimpleIntegerProperty(PRESENT_TAB);
  private final LazyList<LectureScene> scenes;
  private final LazyList<Lesson> lessons;

  private final ReadOnlyObjectWrapper<Map<Path, String>> titles =
      new ReadOnlyObjectWrapper<>(Map.of());

  public CourseContents(UserActivity activity, StudentWork work, Notices notices) {
    this.activity = activity;
    this.notices = notices;
    scenes = new LazyList<>(found -> read(LectureScene::readAll, found));
    lessons = new LazyList<>(found -> read(CourseContents::readLessons, found));
    tab.set(Math.max(PRESENT_TAB, TABS.indexOf(activity.courseTabProperty().get())));
    tab.subscribe((_, now) -> activity.courseTabProperty().set(TABS.get(now.intValue())));
    work.property()
        .subscribe((_, now) -> {
          if (activity.courseTabProperty().get().isEmpty() && now.hasAny()) {
            tab.set(STUDY_TAB);
          }
        });
  }

  /// The tab last used, even before this launch.
  public IntegerProperty tabProperty() {
    return tab;
  }

  /// The scenes of all lectures; empty until [#loadScenes] has read them.
  public ReadOnlyObjectProperty<List<LectureScene>> scenesProperty() {
    return scenes.property();
  }

  /// Passes the scenes to `found`. The first time, it reads them in the background.
  public void loadScenes(Consumer<List<LectureScene>> found) {
    scenes.load(found);
  }

  /// One variant of each bundled lesson, for its title and length; empty until [#loadLessons] has
  /// read them.
  public ReadOnlyObjectProperty<List<Lesson>> lessonsProperty() {
    return lessons.property();
  }

  /// Like [#loadScenes], for the lessons. They take several times as long to read.
  public void loadLessons(Consumer<List<Lesson>> found) {
    lessons.load(found);
  }

  /// Reads what the *Present* tab lists, in the background.
  void load() {
    loadScenes(_ -> {});
    var files = List.copyOf(recentFiles());
    read(() -> readTitles(files), titles::set);
  }

  /// The titles of those [#recentFiles] that have one.
  public ReadOnlyObjectProperty<Map<Path, String>> titlesProperty() {
    return titles.getReadOnlyProperty();
  }

  public ObservableList<Path> recentFiles() {
    return activity.recentFiles();
  }

  private static List<Lesson> readLessons() {
    var library = LessonLibrary.open();
    return Course.LESSONS.stream()
        .flatMap(id -> library.find(id, 0).stream())
        .flatMap(read -> read.lesson().stream())
        .toList();
  }

  /// Reads the `title:` of those files that are lectures and have one.
  private static Map<Path, String> readTitles(List<Path> files) {
    var titles = new HashMap<Path, String>();
    for (var file : files) {
      try {
        if (FileKind.of(file) == FileKind.STORY) {
          titles.put(file, StoryFile.read(file).title());
        }
      } catch (IOException | StoryException _) {
        // Opening the file will report this.
      }
    }
    titles.values().removeIf(String::isEmpty);
    return Map.copyOf(titles);
  }

  /// Reads in the background, and passes the result to `found` on a later frame.
  private <T> void read(Callable<T> reader, Consumer<T> found) {
    reading.add(
        TEXTS.get("lessons.reading"),
        _ -> {
          var result = reader.call();
          return () -> found.accept(result);
        },
        failure -> notices.add(LessonLoader.failed(failure)));
  }

  void onFrame() {
    reading.onFrame();
  }
}
