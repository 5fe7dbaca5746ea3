package hearsay.ui.model.presentation;

import static hearsay.ui.model.presentation.Presentation.QUESTION;

import hearsay.story.Cue;
import hearsay.story.Press;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/// A story's question, and what a student has picked among its choices.
///
/// @param pick the index of a choice
/// @param isFixed whether the pick can no longer be changed
public record Prediction(Press.Question question, OptionalInt pick, boolean isFixed) {

  /// Why a choice is right or wrong.
  ///
  /// @param judgement such as "Wrong"
  /// @param choice its letter and text
  public record Explanation(boolean isRight, String judgement, String choice, String why) {}

  public boolean isPicked(int choice) {
    return pick.equals(OptionalInt.of(choice));
  }

  /// Explains a wrong pick, and then the right choices. It is empty until the answer is revealed.
  public List<Explanation> explanations() {
    return IntStream.range(0, question.choices().size())
        .filter(it -> question.isRevealed() && (isPicked(it) || isRight(it)))
        .mapToObj(this::explain)
        .sorted(Comparator.comparing(Explanation::isRight))
        .toList();
  }

  private boolean isRight(int choice) {
    return question.choices().get(choice).isRight();
  }

  private Explanation explain(int choice) {
    var judgement =
        !isPicked(choice)
            ? QUESTION.get("pick.answer")
            : isRight(choice) ? QUESTION.get("pick.right") : QUESTION.get("pick.wrong");
    return new Explanation(
        isRight(choice),
        judgement,
        ChoiceText.lettered(question, choice),
        question.choices().get(choice).why());
  }

  /// Says what the student can do at the question's own press.
  public String prompt() {
    if (isFixed) {
      return QUESTION.get("pick.fixed");
    }
    return pick.isPresent()
        ? QUESTION.get("pick.made", Cue.Choice.letter(pick.getAsInt()))
        : QUESTION.get("pick.prompt");
  }
}
