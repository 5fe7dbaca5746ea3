package hearsay.ui.lesson;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.Lesson;
import hearsay.ui.model.lesson.Course;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.ScoreText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// The course panel's Learn part, which offers the [Course] and lesson files.
record LessonList(Lessons lessons, Runnable openFile) {
  private static final Texts TEXTS = Texts.of(LessonList.class);
  private static final String CORE_SIGN = "★";

  List<Node> rows() {
    if (!(lessons.viewProperty().get() instanceof Lessons.View.Choice(var known))) {
      return List.of();
    }
    var rows = new ArrayList<Node>();
    long done = Course.LESSONS.stream().filter(lessons.completed()::contains).count();
    rows.add(
        PageParts.label(TEXTS.get("choice.progress", done, Course.LESSONS.size()), "course-about"));
    var unsaved = lessons.unsaved();
    for (var lesson : unsaved) {
      if (!Course.LESSONS.contains(lesson.id())) {
        rows.add(
            PageParts.entry(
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
      rows.add(PageParts.label(text, "course-about"));
    }
    for (var unit : Course.UNITS) {
      var members = known.stream().filter(lesson -> unit.lessons().contains(lesson.id())).toList();
      if (!members.isEmpty()) {
        rows.add(PageParts.label(unit.heading(), "lesson-unit"));
        for (var lesson : members) {
          boolean isUnsaved = unsaved.stream().anyMatch(it -> it.id().equals(lesson.id()));
          rows.add(entry(lesson, isUnsaved));
        }
      }
    }
    var open = new Button(TEXTS.get("choice.open"));
    open.setId("openLesson");
    open.setWrapText(true);
    open.getStyleClass().addAll("flat", "link");
    open.setOnAction(event -> openFile.run());
    rows.add(open);
    return rows;
  }

  private static int minutes(List<Lesson> some) {
    return some.stream().mapToInt(Lesson::minutes).sum();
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
        PageParts.entry(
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
}
