package hearsay.ui.lesson;

import static hearsay.ui.lesson.PageParts.label;

import hearsay.base.text.Texts;
import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.course.CourseTopic.Part;
import hearsay.teach.lesson.Lesson;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.Tooltips;
import hearsay.ui.model.lesson.Attempts;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.ScoreText;
import hearsay.ui.model.lesson.Study;
import hearsay.ui.model.lesson.StudyPlan;
import hearsay.ui.model.lesson.StudyPlan.Standing;
import hearsay.ui.model.work.ProblemRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/// The course panel's *Study* tab: the topics with their parts, and the further lessons.
record StudyList(
    Lessons lessons, Study study, BooleanProperty showsMore, LessonPane.FileActions files) {
  private static final Texts TEXTS = Texts.of(StudyList.class);

  /// The button above the list, which stays in view.
  Node header() {
    var plan = study.planProperty().get();
    var ready =
        label(TEXTS.get("study.ready.count", plan.readyTopics(), plan.topics().size()), "quiet");
    ready.setId("studyReady");
    ready.setMinWidth(Region.USE_PREF_SIZE);
    var button =
        PageParts.entry(
            "studyContinue", Study.continueText(), study.describeNext(), ready, study::proceed);
    button.setAccessibleText(button.getAccessibleText() + ". " + ready.getText());
    button.getStyleClass().add("continue");
    button.setDisable(plan.next() instanceof StudyPlan.Next.Done);
    return button;
  }

  /// *Save my progress*, which stays in view below the list.
  Node footer() {
    return new HandInView("saveProgress", "study.save", lessons.handIn(), files.saveProgress());
  }

  List<Node> rows() {
    var plan = study.planProperty().get();
    var rows = new ArrayList<Node>();
    rows.add(label(TEXTS.get("study.about"), "course-about"));
    plan.topics().forEach(standing -> rows.add(topic(standing, plan.next())));
    rows.add(PageParts.link("openLesson", TEXTS.get("choice.open"), files.open()));
    var arrow = label(showsMore.get() ? "▾" : "▸", "quiet");
    arrow.setWrapText(false);
    arrow.setMinWidth(Region.USE_PREF_SIZE);
    var more =
        PageParts.entry(
            "studyMore",
            TEXTS.get("study.more"),
            TEXTS.get("study.more.about"),
            arrow,
            () -> showsMore.set(!showsMore.get()));
    rows.add(more);
    if (showsMore.get()) {
      addMore(rows);
    }
    return rows;
  }

  private Node topic(Standing standing, StudyPlan.Next next) {
    var topic = standing.topic();
    var title = label(topic.number() + ". " + topic.title(), "entry-title");
    title.setMinHeight(Region.USE_PREF_SIZE);
    title.setMaxWidth(Double.MAX_VALUE);
    HBox.setHgrow(title, Priority.ALWAYS);
    var status =
        standing.isReady()
            ? label(TEXTS.get("study.ready"), "topic-ready")
            : label(TEXTS.get("choice.minutes", topic.minutes()), "quiet");
    status.setMinWidth(Region.USE_PREF_SIZE);
    var heading = new HBox(title, status);
    var parts = new FlowPane();
    topic.parts().forEach(part -> parts.getChildren().add(part(standing, part)));
    var row = FormControls.column("study-topic", heading, parts);
    row.setId("topic-" + topic.id());
    if ((next instanceof StudyPlan.Next.InTopic(var current, _) && current.equals(topic))
        || next.equals(new StudyPlan.Next.Review(topic))) {
      row.getStyleClass().add("suggested");
    }
    return row;
  }

  private Button part(Standing standing, Part part) {
    var topic = standing.topic();
    boolean isDone = standing.isDone(part);
    var partial = isDone ? Optional.<String>empty() : partial(standing, part);
    var text = Study.name(part) + partial.map(it -> " · " + it).orElse("");
    var button =
        PageParts.button(
            part.name().toLowerCase(Locale.ROOT) + "-" + topic.id(),
            text,
            () -> study.open(topic, part));
    button.getStyleClass().add("study-part");
    if (isDone) {
      button.getStyleClass().add("done");
      button.setGraphic(PageParts.mark(true));
    }
    var about = about(topic, part);
    button.setAccessibleText(
        TEXTS.get(isDone ? "study.part.done" : "study.part", topic.title(), text, about));
    Tooltips.install(button, () -> about);
    return button;
  }

  /// How far a part has got that is not done.
  private Optional<String> partial(Standing standing, Part part) {
    var topic = standing.topic();
    return switch (part) {
      case WATCH -> share(standing.firstUnwatched(), topic.scenes().size());
      case TRY -> result(topic.lesson());
      case PRACTISE -> share(standing.problemsInARow(), ProblemRows.NEEDED);
    };
  }

  private static Optional<String> share(int done, int all) {
    return done == 0 ? Optional.empty() : Optional.of(ScoreText.points(done, all));
  }

  /// The best score in a lesson. Some releases kept only that it had been taken.
  private Optional<String> result(String id) {
    if (lessons.opener().attempts().unfinishedTitle(id).isPresent()) {
      return Optional.of(TEXTS.get("study.begun"));
    }
    var work = study.work();
    return work.bestScore(id)
        .filter(best -> best.total() > 0)
        .map(best -> ScoreText.points(best.points(), best.total()))
        .or(() -> Optional.of(TEXTS.get("study.taken")).filter(_ -> work.hasCompleted(id)));
  }

  private String about(CourseTopic topic, Part part) {
    return switch (part) {
      case WATCH -> String.join(" · ", topic.scenes().stream().map(it -> it.title()).toList());
      case TRY ->
          loaded(topic.lesson())
              .map(it -> lessons.text(it.title()))
              .orElseGet(() -> Course.summary(topic.lesson()));
      case PRACTISE -> topic.problems().orElseThrow().title();
    };
  }

  private Optional<Lesson> loaded(String id) {
    var known = lessons.contents().lessonsProperty().get();
    return known.stream().filter(it -> it.id().equals(id)).findFirst();
  }

  private void addMore(List<Node> rows) {
    var kept = lessons.opener().attempts().files();
    for (var file : kept) {
      rows.add(
          PageParts.entry(
              "lesson-file-" + kept.indexOf(file),
              file.title(),
              TEXTS.get(
                  lessons.opener().attempts().unfinishedTitle(file.key()).isPresent()
                      ? "study.begun"
                      : "study.taken"),
              new Region(),
              () -> lessons.opener().resume(file.key())));
    }
    var earlier = lessons.opener().attempts().atEarlierVersions();
    for (var attempt : earlier) {
      rows.add(
          PageParts.entry(
              "lesson-earlier-" + earlier.indexOf(attempt),
              Attempts.title(attempt),
              TEXTS.get("study.earlier"),
              new Region(),
              () -> lessons.opener().openEarlier(attempt)));
    }
    for (var group : Course.MORE) {
      rows.add(label(group.title(), "lesson-unit"));
      group.lessons().forEach(id -> loaded(id).map(this::entry).ifPresent(rows::add));
    }
  }

  private Button entry(Lesson lesson) {
    var id = lesson.id();
    var result = result(id);
    var text = result.orElseGet(() -> TEXTS.get("choice.minutes", lesson.minutes()));
    var status = new HBox(label(text, result.isPresent() ? "entry-score" : "quiet"));
    status.getStyleClass().add("entry-status");
    status.setMinWidth(Region.USE_PREF_SIZE);
    status.setMaxHeight(Region.USE_PREF_SIZE);
    if (study.work().hasPassed(id)) {
      status.getChildren().add(PageParts.mark(true));
    }
    var button =
        PageParts.entry(
            "lesson-" + id,
            lessons.text(lesson.title()),
            Course.summary(id),
            status,
            () -> lessons.opener().resume(id));
    button.setAccessibleText(button.getAccessibleText() + ", " + text);
    return button;
  }
}
