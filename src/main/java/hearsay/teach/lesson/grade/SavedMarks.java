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
import java.util.stream.IntStream;

/// The grader for [SavedAnswers]. A mark is the verdict that the student saw. The model solution
/// can cast doubt on a verdict, but never reverses it.
final class SavedMarks {
  private static final Texts TEXTS = Texts.of(SavedMarks.class);

  private SavedMarks() {}

  /// Returns one result for each question and each hands-on task.
  ///
  /// @param isIntact whether a checksum shows that no page was lost, so that the student never
  ///   reached a missing one
  static List<Criterion> of(SavedAnswers saved, boolean isIntact, Lesson lesson, RunReport model) {
    var marks = new ArrayList<Criterion>();
    for (int page : gradedPages(lesson)) {
      var task = lesson.pages().get(page - 1).task();
      var work = saved.pages().get(page);
      var name = "page " + page;
      if (work == null && isIntact) {
        marks.add(new Criterion(name, TEXTS.get("progress.unreached"), Grade.Status.UNANSWERED));
      } else if (work == null) {
        marks.add(Criterion.byHand(name, TEXTS.get("saved.damaged", "Page " + page)));
      } else if (work.result() == SavedAnswers.Result.CORRECTED && isIntact) {
        marks.add(new Criterion(name, ""));
      } else if (task instanceof Task.Question question) {
        marks.add(
            answer(name, work, question, key(model, page), lesson.dependsOnStudent(page - 1)));
      } else {
        marks.add(task(name, work));
      }
    }
    return marks;
  }

  /// Returns the results of a student who has no attempt at the lesson.
  static List<Criterion> ofNoAttempt(Lesson lesson) {
    var reason = TEXTS.get("progress.untaken");
    return gradedPages(lesson).stream()
        .map(page -> new Criterion("page " + page, reason, Grade.Status.UNANSWERED))
        .toList();
  }

  /// Returns the numbers of the pages with a question or a task.
  static List<Integer> gradedPages(Lesson lesson) {
    return IntStream.rangeClosed(1, lesson.pages().size())
        .filter(page -> !(lesson.pages().get(page - 1).task() instanceof Task.Read))
        .boxed()
        .toList();
  }

  /// Reports the pages of answers that were saved for a version which the grader does not have.
  static List<Criterion> ofUnknownVersion(SavedAnswers saved) {
    var marks = new ArrayList<Criterion>();
    new TreeMap<>(saved.pages())
        .forEach((page, work) -> {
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
    if (work.result() == SavedAnswers.Result.WRONG && !isHelped) {
      return new Criterion(name, TEXTS.get("saved.mistake"));
    }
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
      case READ, DONE, NOT_DONE, CORRECTED -> edited;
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
