package hearsay.ui.lesson;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.practice.Topic;
import hearsay.ui.model.lesson.Course;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.ScoreText;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The lesson pane's start menu, which offers free exploration, the [Course] and lesson files.
record LessonList(Lessons lessons, Runnable openFile) {
  private static final Texts TEXTS = Texts.of(LessonList.class);
  private static final String CORE_SIGN = "★";

  Region of(List<Lesson> known) {
    var column =
        new VBox(
            entry(
                "justPlay",
                TEXTS.get("choice.play"),
                TEXTS.get("choice.play.about"),
                new Region(),
                lessons::close),
            entry(
                "openPractice",
                TEXTS.get("choice.practice"),
                TEXTS.get("choice.practice.about"),
                new Region(),
                lessons.practice()::open));
    var unsaved = lessons.unsaved();
    for (var lesson : unsaved) {
      if (!Course.LESSONS.contains(lesson.id())) {
        column
            .getChildren()
            .add(
                entry(
                    "lesson-" + lesson.id(),
                    lessons.text(lesson.title()),
                    TEXTS.get("choice.unsaved"),
                    new Region(),
                    () -> lessons.start(lesson)));
      }
    }
    if (!known.isEmpty()) {
      var core = known.stream().filter(lesson -> Course.CORE.contains(lesson.id())).toList();
      var text = TEXTS.get("choice.core", CORE_SIGN, core.size(), minutes(core), minutes(known));
      column.getChildren().add(PageParts.label(text, "lesson-core"));
    }
    for (var unit : Course.UNITS) {
      var members = known.stream().filter(lesson -> unit.lessons().contains(lesson.id())).toList();
      if (!members.isEmpty()) {
        column.getChildren().add(PageParts.label(unit.heading(), "lesson-unit"));
        for (var lesson : members) {
          boolean isUnsaved = unsaved.stream().anyMatch(it -> it.id().equals(lesson.id()));
          column.getChildren().add(entry(lesson, isUnsaved));
          Topic.ofLesson(lesson.id()).map(this::entry).ifPresent(column.getChildren()::add);
        }
      }
    }
    var open = new Button(TEXTS.get("choice.open"));
    open.setId("openLesson");
    open.setWrapText(true);
    open.getStyleClass().addAll("flat", "link");
    open.setOnAction(event -> openFile.run());
    column.getChildren().add(open);
    column.getStyleClass().add("lesson-choice");
    return column;
  }

  private static int minutes(List<Lesson> some) {
    return some.stream().mapToInt(Lesson::minutes).sum();
  }

  private Button entry(Topic topic) {
    var button =
        entry(
            "practice-" + topic.keyword(),
            TEXTS.get("practice", topic.title()),
            TEXTS.get("choice.solved", lessons.practice().solved(topic)),
            new Region(),
            () -> lessons.practice().open(topic));
    button.getStyleClass().add("practice-entry");
    return button;
  }

  private Button entry(Lesson lesson, boolean isUnsaved) {
    var id = lesson.id();
    var isCompleted = lessons.completed().contains(id);
    var score = lessons.bestScore(id).filter(best -> best.total() > 0);
    var status = new HBox();
    status.getStyleClass().add("entry-status");
    status.setMinWidth(Region.USE_PREF_SIZE);
    status.setMaxHeight(Region.USE_PREF_SIZE);
    if (Course.CORE.contains(id)) {
      status.getChildren().add(PageParts.label(CORE_SIGN, "entry-core"));
    }
    if (score.isPresent()) {
      var points = ScoreText.points(score.get().points(), score.get().total());
      status.getChildren().add(PageParts.label(points, "entry-score"));
    } else if (!isCompleted) {
      status
          .getChildren()
          .add(PageParts.label(TEXTS.get("choice.minutes", lesson.minutes()), "quiet"));
    }
    var button =
        entry(
            "lesson-" + id,
            Course.number(id).orElseThrow() + " " + lessons.text(lesson.title()),
            isUnsaved ? TEXTS.get("choice.unsaved") : Course.summary(id),
            status,
            () -> lessons.start(lesson));
    score
        .map(best -> ScoreText.headline(best.points(), best.total()))
        .or(() -> isCompleted ? Optional.of(ScoreText.completed()) : Optional.empty())
        .ifPresent(result -> button.setAccessibleText(result + ". " + button.getAccessibleText()));
    if (Course.CORE.contains(id)) {
      button.setAccessibleText(button.getAccessibleText() + " " + TEXTS.get("choice.core.one"));
    }
    if (isCompleted) {
      status.getChildren().add(PageParts.mark(true));
    } else if (lessons.nextLesson().filter(id::equals).isPresent()) {
      button.getStyleClass().add("suggested");
    }
    return button;
  }

  private static Button entry(String id, String title, String about, Node status, Runnable action) {
    var name = PageParts.label(title, "entry-title");
    name.setMinHeight(Region.USE_PREF_SIZE);
    name.setMaxWidth(Double.MAX_VALUE);
    HBox.setHgrow(name, Priority.ALWAYS);
    var more = PageParts.label(about, "quiet");
    more.setMinHeight(Region.USE_PREF_SIZE);
    var button = PageParts.button(new VBox(new HBox(name, status), more));
    button.setId(id);
    button.getStyleClass().add("entry");
    button.setMinWidth(0); // lets the text wrap
    button.setMaxWidth(Double.MAX_VALUE);
    button.setAccessibleText(title + ". " + about);
    button.setOnAction(event -> action.run());
    return button;
  }
}
