package hearsay.teach.lesson.play;

import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.expression.Value;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The formatter that displays an answer in the current language.
public record ValueText(Question question, Function<LocalizedText, String> translate) {
  public String of(Value value) {
    return switch (value) {
      case Value.Count(var number) when question.form() == Page.Form.CHOICE ->
          option(number.intValueExact());
      case Value.Ranking(var options) ->
          options.stream().map(this::option).collect(Collectors.joining(", "));
      default -> value.label();
    };
  }

  /// Returns the text of an option, counting from 1. Returns a dash if `number` is 0 (no option).
  private String option(int number) {
    return number == 0 ? "—" : translate.apply(question.options().get(number - 1).text());
  }
}
