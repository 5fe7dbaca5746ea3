package hearsay.teach.lesson.grade;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.grade.Grade.Criterion;
import hearsay.teach.lesson.grade.SavedAnswers.Work;
import hearsay.teach.lesson.play.AnswerKey;
import hearsay.teach.lesson.play.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// The grader for [SavedAnswers]. A mark is the verdict that the student saw. The model solution
/// can cast doubt on a verdict, but never reverses it.
final class SavedMarks {
  private static final Texts TEXTS = Texts.of(SavedMarks.class);

  private SavedMarks() {}

  /// Returns one result for each question and each hands-on task.
  static List<Criterion> of(SavedAnswers saved, Lesson lesson, RunReport model) {
    var marks = new ArrayList<Criterion>();
    for (int page = 1; page <= lesson.pages().size(); page++) {
      var task = lesson.pages().get(page - 1).task();
      var work = saved.pages().get(page);
      var name = "page " + page;
      if (task instanceof Task.Read) {
        continue;
      }
      if (work == null) {
        marks.add(Criterion.byHand(name, TEXTS.get("saved.damaged", "Page " + page)));
      } else if (task instanceof Task.Question question) {
        marks.add(
            answer(name, work, question, key(model, page), lesson.dependsOnStudent(page - 1)));
      } else {
        marks.add(task(name, work));
      }
    }
    return marks;
  }

  /// Reports the pages of answers that were saved for a version which the grader does not have.
  static List<Criterion> ofUnknownVersion(SavedAnswers saved) {
    var marks = new ArrayList<Criterion>();
    new TreeMap<>(saved.pages())
        .forEach(
            (page, work) -> {
              if (work.result() != SavedAnswers.Result.READ) {
                var reason = TEXTS.get("saved.revised", work.result().text());
                marks.add(Criterion.byHand("page " + page, reason));
              }
            });
    return marks.isEmpty()
        ? List.of(
            Criterion.byHand("file", TEXTS.get("saved.revised", SavedAnswers.Result.READ.text())))
        : marks;
  }

  private static AnswerKey key(RunReport model, int page) {
    return model.questions().stream()
        .filter(each -> each.page() == page)
        .findFirst()
        .orElseThrow()
        .key();
  }

  private static Criterion task(String name, Work work) {
    var isHelped = work.isSolutionShown() || work.isSkipped();
    if (work.result() != (isHelped ? SavedAnswers.Result.NOT_DONE : SavedAnswers.Result.DONE)) {
      return Criterion.byHand(name, TEXTS.get("saved.damaged", "Result"));
    }
    var reason = work.isSkipped() ? TEXTS.get("saved.skipped") : TEXTS.get("saved.shown");
    return new Criterion(name, isHelped ? reason : "");
  }

  private static Criterion answer(
      String name, Work work, Task.Question question, AnswerKey key, boolean mayDiffer) {
    var expected = AnswersFile.shown(question, key.right());
    var fitsModel =
        isSame(work.answer(), expected)
            || TypedAnswer.to(question, key).parse(work.answer()).filter(key::accepts).isPresent();
    var fitsOutcome = isSame(work.answer(), work.outcome());
    var edited = Criterion.byHand(name, TEXTS.get("saved.damaged", "Result"));
    var unconfirmed = Criterion.byHand(name, TEXTS.get("saved.model", work.answer(), expected));
    return switch (work.result()) {
      case CORRECT ->
          !fitsOutcome ? edited : fitsModel || mayDiffer ? new Criterion(name, "") : unconfirmed;
      case WRONG ->
          fitsOutcome
              ? edited
              : new Criterion(name, TEXTS.get("wrong", work.outcome(), work.answer()));
      case NOT_REVEALED -> fitsModel ? new Criterion(name, "") : unconfirmed;
      case UNANSWERED -> work.answer().isEmpty() ? unanswered(name, work) : edited;
      case READ, DONE, NOT_DONE -> edited;
    };
  }

  private static Criterion unanswered(String name, Work work) {
    return work.isSkipped()
        ? new Criterion(name, TEXTS.get("saved.skipped"), Grade.Status.UNANSWERED)
        : Criterion.unanswered(name);
  }

  private static boolean isSame(String one, String other) {
    return TypedText.fold(one).equals(TypedText.fold(other));
  }
}
