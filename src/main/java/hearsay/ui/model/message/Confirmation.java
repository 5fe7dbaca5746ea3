package hearsay.ui.model.message;

import hearsay.base.text.Phrase;
import hearsay.ui.model.format.LocalizedProperty;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyStringProperty;

/// The window's question to the user. It offers one or two answers besides *Cancel*. A new question
/// replaces the pending one. Application thread only.
public final class Confirmation {
  private final LocalizedProperty question = new LocalizedProperty();
  private final LocalizedProperty answer = new LocalizedProperty();
  private final LocalizedProperty alternative = new LocalizedProperty();
  private Runnable onConfirm = () -> {};
  private Runnable onAlternative = () -> {};

  public Confirmation() {}

  /// The prompt's text, which may have several lines; empty if none is pending.
  public ReadOnlyStringProperty questionProperty() {
    return question.property();
  }

  /// The label of the first answer; empty if no prompt is pending.
  public ReadOnlyStringProperty answerProperty() {
    return answer.property();
  }

  /// The label of the second answer; empty if there is none.
  public ReadOnlyStringProperty alternativeProperty() {
    return alternative.property();
  }

  public void ask(Phrase prompt, Phrase yesLabel, Runnable whenYes) {
    ask(prompt::toString, yesLabel::toString, whenYes);
  }

  public void ask(Supplier<String> text, Supplier<String> yesText, Runnable whenYes) {
    dismiss(); // so that a repeated prompt takes the focus again
    show(text, yesText, whenYes);
  }

  /// Asks a question with two answers, such as *Save* and *Discard*.
  public void ask(
      Supplier<String> text, Phrase first, Runnable whenFirst, Phrase second, Runnable whenSecond) {
    dismiss();
    onAlternative = whenSecond;
    alternative.set(second::toString);
    show(text, first::toString, whenFirst);
  }

  private void show(Supplier<String> text, Supplier<String> yesText, Runnable whenYes) {
    onConfirm = whenYes;
    answer.set(yesText);
    question.set(text);
  }

  /// Gives the first answer.
  public void confirm() {
    close(onConfirm);
  }

  /// Gives the second answer.
  public void chooseAlternative() {
    close(onAlternative);
  }

  private void close(Runnable chosen) {
    dismiss();
    chosen.run();
  }

  public void dismiss() {
    onConfirm = () -> {};
    onAlternative = () -> {};
    question.clear();
    answer.clear();
    alternative.clear();
  }
}
