package hearsay.ui.model.lesson;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.lesson.Lessons.View;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;

/// Tracks whether a lesson is waiting for an answer. While a question is open, views show values,
/// links and messages, but hide conclusions such as the convergence status. Application thread
/// only.
public final class OpenQuestion {
  private static final Texts TEXTS = Texts.of(OpenQuestion.class, "question");

  private final ReadOnlyBooleanWrapper open = new ReadOnlyBooleanWrapper();
  private final ReadOnlyBooleanWrapper setupHidden = new ReadOnlyBooleanWrapper();
  private int optionCount;

  public OpenQuestion() {}

  /// Whether a lesson question awaits its answer, even if an earlier page is being shown.
  public ReadOnlyBooleanProperty openProperty() {
    return open.getReadOnlyProperty();
  }

  public boolean isOpen() {
    return open.get();
  }

  /// Whether the counter type and link faults are hidden. In a lesson that asks the user to find a
  /// fault, they would reveal the answer.
  public ReadOnlyBooleanProperty setupHiddenProperty() {
    return setupHidden.getReadOnlyProperty();
  }

  public boolean isSetupHidden() {
    return setupHidden.get();
  }

  /// The number of options of the question on screen; 0 if there are none.
  public int optionCount() {
    return optionCount;
  }

  /// Returns the placeholder text that replaces information that would reveal the answer.
  public static Phrase message(String key) {
    return TEXTS.phrase(key);
  }

  public void follow(View view) {
    var page = new ShownPage(view);
    optionCount = page.question().map(question -> question.options().size()).orElse(0);
    setupHidden.set(
        switch (view) {
          case View.Starting(var lesson) -> lesson.kind() == Lesson.Kind.HUNT;
          case View.Playing(var lesson, var progress) ->
              page.isHunt() && progress.hasTaskLeft(lesson);
          case View.Closed _, View.Choice _ -> false;
        });
    open.set(
        setupHidden.get()
            || (view instanceof View.Playing(_, var progress) && progress.phase() == Phase.ASKING));
  }
}
