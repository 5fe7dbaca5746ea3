package hearsay.ui.lesson;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.PaneTabs;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Study;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.beans.Observable;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import javafx.scene.TraversalDirection;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/// The two tabs of the course panel: Present and Study. Each is rebuilt only when its own contents
/// change, so that loading the lessons takes no click or focus from a scene.
final class CourseTabs {
  private static final Texts TEXTS = Texts.of(CourseTabs.class);

  private CourseTabs() {}

  static Region create(Lessons lessons, Study study, LessonPane.FileActions files) {
    var course = lessons.contents();
    var tabs =
        PaneTabs.of(
            List.of(
                tab(
                    "present",
                    () ->
                        list(
                            column(
                                "lesson-choice",
                                new LectureList(course, files)::rows,
                                course.scenesProperty(),
                                course.titlesProperty(),
                                course.recentFiles()))),
                tab("study", () -> study(lessons, study, files))),
            course.tabProperty());
    // The tabs wrap if the panel is too narrow for their names.
    var header = new FlowPane(tabs.header().getChildren().toArray(Node[]::new));
    header.getStyleClass().add("course-tabs");
    header.addEventFilter(
        KeyEvent.KEY_PRESSED, key -> onKey(key, header.getChildren(), course.tabProperty()));
    var panel = new BorderPane();
    panel.setTop(header);
    panel.setCenter(tabs.content());
    return panel;
  }

  /// Left and Right choose a tab, and Down enters its list.
  private static void onKey(KeyEvent key, List<Node> buttons, IntegerProperty selected) {
    switch (key.getCode()) {
      case LEFT, RIGHT -> {
        int step = key.getCode() == KeyCode.LEFT ? -1 : 1;
        selected.set(Math.floorMod(selected.get() + step, buttons.size()));
        buttons.get(selected.get()).requestFocus();
      }
      case DOWN -> buttons.getLast().requestFocusTraversal(TraversalDirection.NEXT);
      default -> {
        return;
      }
    }
    key.consume();
  }

  private static PaneTabs.Tab tab(String id, Supplier<Node> content) {
    return new PaneTabs.Tab(
        () -> TEXTS.get("course." + id), id, content, new SimpleBooleanProperty(true));
  }

  private static Node study(Lessons lessons, Study study, LessonPane.FileActions files) {
    var list = new StudyList(lessons, study, new SimpleBooleanProperty(), files);
    Observable[] sources = {
      study.planProperty(),
      study.workProperty(),
      lessons.viewProperty(),
      lessons.contents().lessonsProperty(),
      list.showsMore()
    };
    // The view also changes with each page of a lesson, while the list is not shown.
    Supplier<List<Node>> rows =
        () -> lessons.viewProperty().get() instanceof Lessons.View.Choice ? list.rows() : List.of();
    var topics = list(column("lesson-choice", rows, sources));
    // Deferred, because the scroll pane adjusts its own position when its content grows.
    topics
        .getContent()
        .layoutBoundsProperty()
        .subscribe((_, _) -> Platform.runLater(() -> reveal(topics)));
    var panel = new BorderPane(topics);
    panel.setTop(column("study-header", () -> List.of(list.header()), sources));
    // It is rebuilt only with the list, so that a name is not cut off as it is typed.
    var isListed = lessons.viewProperty().map(Lessons.View.Choice.class::isInstance);
    var footer = column("study-footer", () -> List.of(list.footer()));
    isListed.subscribe((_, _) -> footer.getChildren().setAll(list.footer()));
    panel.setBottom(footer);
    isListed.subscribe(isShown -> {
      if (isShown) {
        lessons.contents().loadLessons(_ -> {});
      }
    });
    return panel;
  }

  /// Scrolls to *More* if it has just been pressed. A list that is at its top otherwise scrolls to
  /// the topic that *Continue* opens, if that is out of sight.
  private static void reveal(ScrollPane list) {
    var more = list.getContent().lookup("#studyMore:focused");
    var current = list.getContent().lookup(".suggested");
    double height = list.getViewportBounds().getHeight();
    double hidden = Math.max(1, list.getContent().getLayoutBounds().getHeight() - height);
    if (more != null) {
      list.setVvalue(Math.clamp(more.getLayoutY() / hidden, 0, 1));
    } else if (current != null
        && list.getVvalue() == 0
        && current.getBoundsInParent().getMaxY() > height) {
      list.setVvalue(
          Math.clamp((current.getBoundsInParent().getCenterY() - height / 2) / hidden, 0, 1));
    }
  }

  private static ScrollPane list(Pane column) {
    var scrollPane = new ScrollPane(column);
    scrollPane.setFitToWidth(true);
    scrollPane.getStyleClass().add("lesson-middle");
    return scrollPane;
  }

  private static Pane column(String style, Supplier<List<Node>> rows, Observable... sources) {
    var column = FormControls.column(style);
    Runnable fill = () -> fill(column, rows.get());
    Stream.of(sources).forEach(source -> source.addListener(_ -> fill.run()));
    LocalizedBindings.onLanguageChange(column, fill);
    return column;
  }

  /// A rebuilt row takes over the focus of the row that it replaces.
  private static void fill(Pane column, List<Node> rows) {
    var focused = column.lookup(":focused");
    column.getChildren().setAll(rows);
    Optional.ofNullable(focused)
        .map(it -> column.lookup("#" + it.getId()))
        .ifPresent(Node::requestFocus);
  }
}
