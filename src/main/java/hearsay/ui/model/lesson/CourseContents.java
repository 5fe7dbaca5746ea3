package hearsay.ui.model.lesson;

import hearsay.teach.lesson.Lesson;
import hearsay.ui.model.settings.UserActivity;
import hearsay.ui.model.work.StudentWork;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.collections.ObservableList;

/// View model of the course panel: its selected tab, and what it and the search list. Application
/// thread only.
public final class CourseContents {
  public static final int PRESENT_TAB = 0;
  public static final int STUDY_TAB = 1;

  /// The name of each tab in the settings.
  private static final List<String> TABS = List.of("present", "study");

  private final UserActivity activity;
  private final LessonLoader loader;
  private final IntegerProperty tab = new SimpleIntegerProperty(PRESENT_TAB);
  private final LazyList<LectureScene> scenes;
  private final LazyList<Lesson> lessons;

  private final ReadOnlyObjectWrapper<Map<Path, String>> titles =
      new ReadOnlyObjectWrapper<>(Map.of());

  CourseContents(UserActivity activity, StudentWork work, LessonLoader loader) {
    this.activity = activity;
    this.loader = loader;
    scenes = new LazyList<>(loader::loadScenes);
    lessons = new LazyList<>(loader::loadBuiltIn);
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
    loader.loadTitles(List.copyOf(recentFiles()), titles::set);
  }

  /// The titles of those [#recentFiles] that have one.
  public ReadOnlyObjectProperty<Map<Path, String>> titlesProperty() {
    return titles.getReadOnlyProperty();
  }

  public ObservableList<Path> recentFiles() {
    return activity.recentFiles();
  }
}
