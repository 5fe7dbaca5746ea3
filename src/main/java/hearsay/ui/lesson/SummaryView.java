package hearsay.ui.lesson;

import static hearsay.ui.lesson.PageParts.label;
import static hearsay.ui.lesson.PageParts.link;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.play.SummarySection;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Lessons.View;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// The page that ends a lesson: key idea, exam question, terms and reference.
record SummaryView(Lessons lessons, View.Playing playing) {
  private static final Texts TEXTS = Texts.of(SummaryView.class);

  List<Node> parts() {
    var summary = playing.lesson().summary();
    var parts = new ArrayList<Node>();
    parts.add(PageParts.verdict(TEXTS.get("completed"), true));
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
