package hearsay.teach.lesson.play;

import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.expression.Value;
import org.jspecify.annotations.Nullable;

/// The record of a student's work on one page, sufficient to display the page again.
///
/// @param leftAt the journal position when the next page was entered; 0 until then
/// @param hints the number of hints shown
/// @param isSolutionShown whether the lesson ran the solution for the student
/// @param revealedAt the journal position when the lesson began to reveal the answer; 0 until then
/// @param isSkipped whether the student skipped the page before it was complete
/// @param moves the number of the student's own moves in a task with manual delivery
/// @param hasMistake whether the task has flagged a move, even one that was then taken back
public record PageVisit(
    long leftAt,
    int hints,
    boolean isSolutionShown,
    @Nullable Answer answer,
    @Nullable Outcome outcome,
    long revealedAt,
    boolean isSkipped,
    int moves,
    boolean hasMistake) {
  static final PageVisit BEGUN = new PageVisit(0, 0, false, null, null);

  public PageVisit(
      long leftAt, int hints, boolean isShown, @Nullable Answer answer, @Nullable Outcome outcome) {
    this(leftAt, hints, isShown, answer, outcome, 0, false, 0, false);
  }

  /// A student's submitted prediction and reasoning. Multiple-choice options are numbered from 1.
  public record Answer(Value prediction, String reason) {}

  /// The correct answer and whether the student predicted it. Only multiple-choice questions have
  /// feedback.
  public record Outcome(AnswerKey key, boolean isRight, LocalizedText feedback) {
    /// Compares an answer, if one was given, with the key.
    public static Outcome of(Page.Task.Question question, AnswerKey key, @Nullable Answer answer) {
      if (answer == null) {
        return new Outcome(key, false, LocalizedText.NONE);
      }
      var because =
          question.form() == Page.Form.CHOICE
                  && answer.prediction() instanceof Value.Count(var number)
              ? question.options().get(number.intValueExact() - 1).feedback()
              : LocalizedText.NONE;
      return new Outcome(key, key.accepts(answer.prediction()), because);
    }
  }

  PageVisit left(long position) {
    return new PageVisit(
        position,
        hints,
        isSolutionShown,
        answer,
        outcome,
        revealedAt,
        isSkipped,
        moves,
        hasMistake);
  }

  PageVisit hinted() {
    return new PageVisit(
        leftAt,
        hints + 1,
        isSolutionShown,
        answer,
        outcome,
        revealedAt,
        isSkipped,
        moves,
        hasMistake);
  }

  PageVisit withSolutionShown() {
    return new PageVisit(
        leftAt, hints, true, answer, outcome, revealedAt, isSkipped, moves, hasMistake);
  }

  PageVisit skipped() {
    return new PageVisit(
        leftAt, hints, isSolutionShown, answer, outcome, revealedAt, true, moves, hasMistake);
  }

  PageVisit withMistake() {
    return new PageVisit(
        leftAt, hints, isSolutionShown, answer, outcome, revealedAt, isSkipped, moves, true);
  }

  PageVisit withMoves(int made) {
    return new PageVisit(
        leftAt, hints, isSolutionShown, answer, outcome, revealedAt, isSkipped, made, hasMistake);
  }

  PageVisit answered(Answer given) {
    return new PageVisit(
        leftAt, hints, isSolutionShown, given, outcome, revealedAt, isSkipped, moves, hasMistake);
  }

  PageVisit revealing(long position) {
    return new PageVisit(
        leftAt, hints, isSolutionShown, answer, outcome, position, isSkipped, moves, hasMistake);
  }

  PageVisit revealed(Outcome came) {
    return new PageVisit(
        leftAt, hints, isSolutionShown, answer, came, revealedAt, isSkipped, moves, hasMistake);
  }
}
