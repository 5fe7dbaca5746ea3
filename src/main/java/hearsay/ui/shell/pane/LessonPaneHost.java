package hearsay.ui.shell.pane;

import hearsay.ui.lesson.LessonPane;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Study;
import javafx.scene.layout.BorderPane;
import org.jspecify.annotations.Nullable;

/// The container of the lesson pane. The pane is created on first use and takes up to about a third
/// of the window's width. JavaFX thread only.
public final class LessonPaneHost {
  private static final double MAX_WIDTH_FRACTION = 0.34;

  private final BorderPane root;
  private final Lessons lessons;
  private final Study study;
  private final LessonPane.FileActions files;
  private @Nullable LessonPane pane;

  public LessonPaneHost(
      BorderPane root, Lessons lessons, Study study, LessonPane.FileActions files) {
    this.root = root;
    this.lessons = lessons;
    this.study = study;
    this.files = files;
    lessons.viewProperty().subscribe(view -> show(!(view instanceof Lessons.View.Closed)));
  }

  private void show(boolean isOpen) {
    if (isOpen && pane == null) {
      pane = new LessonPane(lessons, study, files);
      pane.maxWidthProperty().bind(root.widthProperty().multiply(MAX_WIDTH_FRACTION));
    }
    root.setLeft(isOpen ? pane : null);
  }
}
