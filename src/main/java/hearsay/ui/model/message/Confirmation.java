package hearsay.ui.model.message;

import hearsay.base.text.Phrase;
import hearsay.ui.model.format.LocalizedProperty;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyStringProperty;

/// An inline confirmation prompt. A new prompt replaces the pending one. Application thread only.
public final class Confirmation {
  private final LocalizedProperty question = new LocalizedProperty();
  private final LocalizedProperty answer = new LocalizedProperty();
  private Runnable onConfirm = () -> {};

  public Confirmation() {}

  /// The prompt's text; empty if none is pending.
  public ReadOnlyStringProperty questionProperty() {
    return question.property();
  }

  /// The label of the confirm button; empty if no prompt is pending.
  public ReadOnlyStringProperty answerProperty() {
    return answer.property();
  }

  public void ask(Phrase prompt, Phrase yesLabel, Runnable whenYes) {
    ask(prompt::toString, yesLabel::toString, whenYes);
  }

  public void ask(Supplier<String> text, Supplier<String> yesText, Runnable whenYes) {
    dismiss(); // so that a repeated prompt takes the focus again
    onConfirm = whenYes;
    answer.set(yesText);
    question.set(text);
  }

  public void confirm() {
    var wanted = onConfirm;
    dismiss();
    wanted.run();
  }

  /// Dismisses the prompt if it has this text.
  public void dismiss(String prompt) {
    if (questionProperty().get().equals(prompt)) {
      dismiss();
    }
  }

  public void dismiss() {
    onConfirm = () -> {};
    question.clear();
    answer.clear();
  }
}
