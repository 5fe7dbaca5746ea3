package hearsay.ui.model;

import hearsay.run.Outline;
import hearsay.run.Scene;
import hearsay.run.Script;
import hearsay.story.Press;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.lesson.OpenQuestion;
import hearsay.ui.model.lesson.OpenQuestion.Suspense;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.PaneChoice;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// What a story shows to the class at the current press: its words, and the stage that it chooses.
/// Application thread only.
public final class ShownPress {
  /// The text that takes the message bar's place.
  public record Words(String text, Press.Kind kind) {}

  private final Script script;
  private final StoryStage stage;
  private final Announcer announcer;
  private final ReadOnlyObjectWrapper<Optional<Words>> words =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyBooleanWrapper presenting = new ReadOnlyBooleanWrapper();
  private Optional<Press> press = Optional.empty();
  private @Nullable Scene scene;
  private Suspense suspense = Suspense.NONE;

  ShownPress(Timeline timeline, Appearance appearance, PaneChoice panes, Announcer announcer) {
    script = timeline.script();
    stage = new StoryStage(appearance.stageProperty(), panes.diagramLabelsProperty());
    this.announcer = announcer;
    // The next frame would be too late for a trace, which chooses a stage of its own.
    timeline
        .runProperty()
        .subscribe(
            run -> {
              if (!run.scene().isStory()) {
                stage.release();
              }
            });
  }

  /// The story's words as written, or a placeholder for a status that is hidden.
  public ReadOnlyObjectProperty<Optional<Words>> wordsProperty() {
    return words.getReadOnlyProperty();
  }

  /// Whether a press of a story is shown. To the class it is the present, even after *Back*.
  public ReadOnlyBooleanProperty presentingProperty() {
    return presenting.getReadOnlyProperty();
  }

  StoryStage stage() {
    return stage;
  }

  boolean hasNext() {
    return press.isPresent() && script.outline().nextPress().isPresent();
  }

  Suspense suspense() {
    return suspense;
  }

  /// @param isDisplaced whether a lesson or practice has the stage
  void onFrame(boolean isDisplaced) {
    var run = script.place().run();
    if (isDisplaced || !run.scene().isStory()) {
      scene = null;
      suspense = Suspense.NONE;
      press = Optional.empty();
      stage.release();
    } else {
      var outline = script.outline();
      var now = outline.press();
      boolean isNewScene = !run.scene().equals(scene);
      if (isNewScene || !now.equals(press)) {
        now.map(Press::text).filter(it -> !it.isEmpty()).ifPresent(announcer::announceWords);
      }
      scene = run.scene();
      press = now;
      var rest = run.presses().subList(outline.pressIndex(), run.presses().size());
      suspense = suspenseOf(run.scene(), rest, outline);
      stage.show(rest.getFirst().show(), isNewScene);
    }
    presenting.set(press.isPresent());
    var next = press.flatMap(ShownPress::wordsOf);
    if (!next.equals(words.get())) {
      words.set(next);
    }
  }

  private Suspense suspenseOf(Scene shown, List<Press> rest, Outline outline) {
    if (press.filter(Press::isConcealed).isPresent()) {
      return Suspense.ASKING;
    } else if (rest.stream().skip(1).anyMatch(Press::isConcealed) || outline.hasLaterQuestion()) {
      return Suspense.QUESTION_AHEAD;
    }
    return shown.cues().isEmpty() ? Suspense.NONE : Suspense.LECTURE;
  }

  /// Returns what a press shows in the place of the status, if anything.
  public static Optional<Words> wordsOf(Press press) {
    if (!press.text().isEmpty()) {
      return Optional.of(new Words(press.text(), press.kind()));
    }
    return press.isConcealed()
        ? Optional.of(
            new Words(OpenQuestion.message("question.follows").toString(), Press.Kind.STEP))
        : Optional.empty();
  }
}
