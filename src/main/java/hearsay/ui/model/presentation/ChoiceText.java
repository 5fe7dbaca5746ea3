package hearsay.ui.model.presentation;

import hearsay.base.text.Direction;
import hearsay.story.Cue;
import hearsay.story.Press;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The choices of a question as plain text, for the presenter and for screen readers.
public final class ChoiceText {
  private ChoiceText() {}

  /// Marks each choice as right or wrong, and gives its explanation. It reveals the answer.
  public static String explained(Press.Question question) {
    return IntStream.range(0, question.choices().size())
        .mapToObj(index -> {
          var choice = question.choices().get(index);
          var why = choice.why().isEmpty() ? "" : " – " + Direction.isolated(choice.why());
          return (choice.isRight() ? "✓ " : "✗ ") + lettered(question, index) + why;
        })
        .collect(Collectors.joining("\n"));
  }

  /// Returns all choices at the question's own press, and the right ones when they are revealed.
  public static List<String> spoken(Press.Question question, Press.Kind kind) {
    return IntStream.range(0, question.choices().size())
        .filter(index ->
            question.isRevealed()
                ? question.choices().get(index).isRight()
                : kind == Press.Kind.ASK)
        .mapToObj(index -> lettered(question, index))
        .map(it -> question.isRevealed() ? Presentation.QUESTION.get("choice.right", it) : it)
        .toList();
  }

  /// Returns the choices and the prompt at the question's own press, and the explanations when the
  /// answer is revealed.
  public static List<String> spoken(Prediction prediction, Press.Kind kind) {
    if (prediction.question().isRevealed()) {
      return prediction.explanations().stream()
          .flatMap(it -> Stream.of(it.judgement(), it.choice(), it.why()))
          .filter(it -> !it.isEmpty())
          .toList();
    }
    return kind == Press.Kind.ASK
        ? Stream.concat(
                spoken(prediction.question(), kind).stream(), Stream.of(prediction.prompt()))
            .toList()
        : List.of();
  }

  /// Returns a choice with its letter, as in "B: No like yet".
  public static String lettered(Press.Question question, int index) {
    return Direction.labelled(
        Cue.Choice.letter(index) + ": ", question.choices().get(index).text());
  }
}
