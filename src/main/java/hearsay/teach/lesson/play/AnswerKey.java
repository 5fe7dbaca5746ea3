package hearsay.teach.lesson.play;

import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Snapshots;
import hearsay.teach.lesson.expression.Value;
import java.math.BigInteger;
import java.util.List;

/// The correct answer to a question in one run of a lesson.
///
/// @param right the correct value. For a multiple-choice question, this is the number of the first
///   correct option, counting from 1.
/// @param rightOptions whether each multiple-choice option is correct; empty for other questions
public record AnswerKey(Value right, List<Boolean> rightOptions) {
  public AnswerKey {
    rightOptions = List.copyOf(rightOptions);
  }

  /// Computes the correct answer from the cluster state after the question's `reveal` has run.
  static AnswerKey of(Task.Question question, Snapshots moments) {
    var options =
        question.form() == Page.Form.CHOICE
            ? question.options().stream().map(option -> option.isRight().holds(moments)).toList()
            : List.<Boolean>of();
    return new AnswerKey(question.answer().evaluate(moments), options);
  }

  public boolean accepts(Value prediction) {
    return rightOptions.isEmpty()
        ? right.equals(prediction)
        : prediction instanceof Value.Count(var number)
            && isOption(number, rightOptions.size())
            && rightOptions.get(number.intValue() - 1);
  }

  static boolean isOption(BigInteger number, int options) {
    return number.signum() > 0 && number.compareTo(BigInteger.valueOf(options)) <= 0;
  }
}
