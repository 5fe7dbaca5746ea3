package hearsay.ui.lesson;

import hearsay.base.text.Texts;
import hearsay.teach.practice.Topic;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.PaneTabs;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Practice;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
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
import javafx.scene.layout.Region;

/// The three parts of the course panel: Present, Learn and Practise. Each is rebuilt only when its
/// own contents change, so that loading the lessons takes no click or focus from a scene.
final class CourseTabs {
  private static final Texts TEXTS = Texts.of(CourseTabs.class);

  private CourseTabs() {}

  static Region create(Lessons lessons, LessonPane.FileActions files) {
    var course = lessons.contents();
    var tabs =
        PaneTabs.of(
            List.of(
                tab(
                    "present",
                    new LectureList(course, files)::rows,
                    course.scenesProperty(),
                    course.titlesProperty(),
                    course.recentFiles()),
                tab("learn", new LessonList(lessons, files.open())::rows, lessons.viewProperty()),
                tab("practise", () -> topics(lessons.practice()), course.solvedProblems())),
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

  private static PaneTabs.Tab tab(String id, Supplier<List<Node>> rows, Observable... sources) {
    return new PaneTabs.Tab(
        () -> TEXTS.get("course." + id),
        id,
        () -> list(rows, sources),
        new SimpleBooleanProperty(true));
  }

  private static Node list(Supplier<List<Node>> rows, Observable... sources) {
    var column = FormControls.column("lesson-choice");
    Runnable fill = () -> column.getChildren().setAll(rows.get());
    for (var source : sources) {
      source.addListener(_ -> fill.run());
    }
    LocalizedBindings.onLanguageChange(column, fill);
    var scrollPane = new ScrollPane(column);
    scrollPane.setFitToWidth(true);
    scrollPane.getStyleClass().add("lesson-middle");
    return scrollPane;
  }

  private static List<Node> topics(Practice practice) {
    var rows = new ArrayList<Node>();
    rows.add(PageParts.label(TEXTS.get("choice.practice.about"), "course-about"));
    for (var topic : Topic.values()) {
      rows.add(
          PageParts.entry(
              "practice-" + topic.keyword(),
              topic.title(),
              TEXTS.get("choice.solved", practice.solved(topic)),
              new Region(),
              () -> practice.open(topic)));
    }
    return rows;
  }
}
