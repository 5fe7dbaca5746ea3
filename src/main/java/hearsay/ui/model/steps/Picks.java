package hearsay.ui.model.steps;

import hearsay.run.OpenStory;
import hearsay.run.RunController;
import hearsay.story.Press;
import hearsay.ui.model.presentation.Prediction;
import hearsay.ui.model.presentation.ShownPresentation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.WeakHashMap;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// What a student has picked among the choices of a story's questions. As on a story's web page, a
/// pick is fixed once a later press of its scene is shown, and a question that is passed without a
/// pick stays open. A pick is no step, and lasts only while the story is open. Application thread
/// only.
public final class Picks {
  private record Asked(int scene, Press press) {}

  private static final class Answer {
    OptionalInt pick = OptionalInt.empty();
    boolean isFixed;
  }

  private final RunController run;
  private final ShownPresentation presentation;
  private final BooleanExpression presenting;
  private final Map<OpenStory, Map<Asked, Answer>> answers = new WeakHashMap<>();
  private final ReadOnlyObjectWrapper<Optional<Prediction>> shown =
      new ReadOnlyObjectWrapper<>(Optional.empty());

  /// The answer to the question that is shown.
  private @Nullable Answer answer;

  public Picks(RunController run, ShownPresentation presentation, BooleanExpression presenting) {
    this.run = run;
    this.presentation = presentation;
    this.presenting = presenting;
  }

  /// The question whose choices are shown. It is empty while presenting, when the class votes.
  public ReadOnlyObjectProperty<Optional<Prediction>> shownProperty() {
    return shown.getReadOnlyProperty();
  }

  /// Counts the choices of the question shown, or returns 0 once its answer is revealed.
  public int openChoices() {
    return shown
        .get()
        .map(Prediction::question)
        .filter(it -> !it.isRevealed())
        .map(it -> it.choices().size())
        .orElse(0);
  }

  /// Picks a choice of the question shown, counted from 0, unless it is too late.
  public void pick(int choice) {
    if (answer != null && !answer.isFixed && choice < openChoices()) {
      var picked = OptionalInt.of(choice);
      answer.pick = picked;
      fixPassed();
      boolean isFixed = answer.isFixed;
      shown.set(shown.get().map(it -> new Prediction(it.question(), picked, isFixed)));
    }
  }

  /// Whether *Next* would now pass a question in which nothing has been picked.
  public boolean isAwaited() {
    return run.script()
        .outline()
        .press()
        .filter(Picks::asks)
        .map(this::answerTo)
        .filter(it -> it.pick.isEmpty())
        .isPresent();
  }

  /// Follows the presentation, which must be up to date.
  public void onFrame() {
    var now = presentation.get();
    if (!now.scene().questions().isEmpty()) {
      fixPassed();
    }
    var question = now.question().filter(it -> !it.choices().isEmpty() && !presenting.get());
    var found =
        question
            .flatMap(_ -> pressesSoFar().reversed().stream().filter(Picks::asks).findFirst())
            .map(this::answerTo);
    answer = found.orElse(null);
    var next = found.map(it -> new Prediction(question.orElseThrow(), it.pick, it.isFixed));
    if (!next.equals(shown.get())) {
      shown.set(next);
    }
  }

  private void fixPassed() {
    pressesSoFar().reversed().stream()
        .skip(1)
        .filter(Picks::asks)
        .map(this::answerTo)
        .forEach(it -> it.isFixed = it.pick.isPresent());
  }

  private List<Press> pressesSoFar() {
    return run.script().outline().pressesSoFar();
  }

  private static boolean asks(Press press) {
    return press.kind() == Press.Kind.ASK && press.question() != null;
  }

  private Answer answerTo(Press ask) {
    return answers
        .computeIfAbsent(run.script().story(), _ -> new HashMap<>())
        .computeIfAbsent(new Asked(run.script().outline().index(), ask), _ -> new Answer());
  }
}
