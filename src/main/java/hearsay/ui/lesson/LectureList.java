package hearsay.ui.lesson;

import hearsay.base.text.Texts;
import hearsay.story.BundledLecture;
import hearsay.ui.model.lesson.CourseContents;
import hearsay.ui.model.lesson.LectureScene;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;

/// The course panel's Present part: the user's recent files, and each lecture with its scenes.
record LectureList(CourseContents course, LessonPane.FileActions files) {
  private static final Texts TEXTS = Texts.of(LectureList.class);

  /// More would push the first lecture out of sight. The File menu lists them all.
  private static final int MAX_FILES = 3;

  List<Node> rows() {
    var rows = new ArrayList<Node>();
    if (!course.recentFiles().isEmpty()) {
      rows.add(PageParts.label(TEXTS.get("choice.recent"), "lesson-unit"));
      course.recentFiles().stream().limit(MAX_FILES).map(this::file).forEach(rows::add);
    }
    rows.add(PageParts.label(TEXTS.get("choice.present.about"), "course-about"));
    for (var scene : course.scenesProperty().get()) {
      if (scene.index() == 0) {
        rows.add(heading(scene.lecture()));
      }
      if (scene.hasConcept()) {
        rows.add(entry(scene));
      }
    }
    return rows;
  }

  private Button file(Path file) {
    var folder = file.getParent();
    var title = course.titlesProperty().get().get(file);
    return PageParts.entry(
        "recent-" + course.recentFiles().indexOf(file),
        title == null ? name(file) : title,
        title != null ? name(file) : folder == null ? "" : name(folder),
        new Region(),
        () -> files.openRecent().accept(file));
  }

  private static String name(Path path) {
    return Objects.requireNonNullElse(path.getFileName(), path).toString();
  }

  private Button heading(BundledLecture lecture) {
    var scenes = course.scenesProperty().get().stream().filter(it -> it.lecture() == lecture);
    var button =
        timed(
            "lecture-" + lecture.id(),
            lecture.title(),
            TEXTS.get("choice.lecture"),
            scenes.mapToInt(LectureScene::minutes).sum(),
            () -> files.present().accept(lecture, 0));
    button.getStyleClass().add("lecture-entry");
    return button;
  }

  private Button entry(LectureScene scene) {
    var button =
        timed(
            "scene-" + scene.id(),
            scene.concept(),
            scene.title(),
            scene.minutes(),
            () -> files.present().accept(scene.lecture(), scene.index()));
    button.getStyleClass().add("scene-entry");
    return button;
  }

  private static Button timed(String id, String title, String about, int minutes, Runnable action) {
    var length = PageParts.label(TEXTS.get("choice.minutes", minutes), "quiet");
    length.getStyleClass().add("entry-status");
    length.setMinWidth(Region.USE_PREF_SIZE);
    var button = PageParts.entry(id, title, about, length, action);
    button.setAccessibleText(button.getAccessibleText() + ", " + length.getText());
    return button;
  }
}
