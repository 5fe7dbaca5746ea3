package hearsay.ui.lesson;

import static hearsay.ui.lesson.PageParts.label;
import static hearsay.ui.lesson.PageParts.link;

import hearsay.base.text.Texts;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.lesson.grade.Score;
import hearsay.teach.lesson.play.SummarySection;
import hearsay.ui.control.FormControls;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.lesson.ScoreText;
import hearsay.ui.model.lesson.Study;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// The page that ends a lesson: score, key idea, exam question, terms and reference. A review ends
/// with its score alone.
record SummaryView(Lessons lessons, Study study, View.Playing playing) {
  private static final Texts TEXTS = Texts.of(SummaryView.class);

  List<Node> parts() {
    var summary = playing.lesson().summary();
    var parts = new ArrayList<Node>();
    lessons.score(playing).map(this::score).ifPresent(parts::add);
    if (lessons.score(playing).isPresent()) {
      study.topicOfLesson().map(this::standing).ifPresent(parts::add);
    }
    if (playing.progress().isReview()) {
      return parts;
    }
    parts.add(label(TEXTS.get("idea"), "quiet"));
    parts.add(label(lessons.text(playing.lesson().idea()), "lesson-idea"));
    if (!summary.question().isEmpty()) {
      parts.add(exam());
    }
    if (!summary.terms().isEmpty()) {
      parts.add(heading(SummarySection.TERMS));
    }
    for (var term : summary.terms()) {
      parts.add(
          new VBox(
              label(lessons.text(term.name()), "entry-title"),
              label(lessons.text(term.definition()), "lesson-definition")));
    }
    if (!summary.reference().isEmpty()) {
      parts.add(heading(SummarySection.REFERENCE));
      parts.add(label(lessons.text(summary.reference()), "quiet"));
    }
    return parts;
  }

  private Node score(Score score) {
    var text = new ScoreText(score);
    var headline =
        Study.isPassed(playing)
            ? PageParts.verdict(text.headline(), true)
            : label(text.headline(), "lesson-question");
    var box = FormControls.column("lesson-score", headline);
    if (!text.pagesToRevise().isEmpty()) {
      var pages = new FlowPane(label(TEXTS.get("revise"), "entry-title"));
      for (int page : text.pagesToRevise()) {
        var name = TEXTS.get("revise.page", page);
        pages.getChildren().add(link("lessonRevise" + page, name, () -> lessons.backTo(page)));
      }
      box.getChildren().add(pages);
    }
    if (score.hasSkips()) {
      box.getChildren().add(label(text.skipNote(), "quiet"));
    }
    return box;
  }

  private Node standing(CourseTopic topic) {
    var text = label(study.describe(topic), "lesson-hint");
    text.setId("lessonStanding");
    if (study.planProperty().get().of(topic).missed() == 0) {
      return text;
    }
    Runnable review = () -> lessons.opener().review(topic.lesson());
    return FormControls.column(
        "lesson-score", text, link("lessonReview", TEXTS.get("review.now"), review));
  }

  private Node exam() {
    var summary = playing.lesson().summary();
    var exam =
        new VBox(
            heading(SummarySection.QUESTION),
            label(lessons.text(summary.question()), "entry-title"));
    exam.getStyleClass().add("lesson-exam");
    if (playing.progress().isModelAnswerShown()) {
      exam.getStyleClass().add("answered");
      exam.getChildren().add(label(lessons.text(summary.answer()), "lesson-hint"));
    } else {
      exam.getChildren().add(link("lessonModelAnswer", TEXTS.get("exam.show"), lessons::hint));
    }
    return exam;
  }

  private static Node heading(SummarySection section) {
    return label(section.heading(Lessons.language()), "lesson-heading");
  }
}
