package hearsay.ui.model.lesson;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spacetime.EventLabels;
import hearsay.teach.lesson.Lesson;
import hearsay.ui.model.lesson.Lessons.View;
import java.util.Optional;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// Tracks whether a lesson or a story is waiting for an answer. While a question is open, views
/// show values, links and messages, but hide conclusions such as the convergence status or the
/// order of two events. Application thread only.
public final class OpenQuestion {
  private static final Texts TEXTS = Texts.of(OpenQuestion.class, "question");

  /// How near a story is to a question. Each constant hides all that the earlier ones do.
  public enum Suspense {
    NONE,
    /// The scene is part of a lecture, so what follows the moment shown is hidden.
    LECTURE,
    /// The story has a question still to come, so predictions are hidden.
    QUESTION_AHEAD,
    /// The question is open; see [hearsay.story.Press#isConcealed].
    ASKING
  }

  private final ReadOnlyBooleanWrapper open = new ReadOnlyBooleanWrapper();
  private final ReadOnlyBooleanWrapper setupHidden = new ReadOnlyBooleanWrapper();
  private final ReadOnlyBooleanWrapper statusHidden = new ReadOnlyBooleanWrapper();
  private final ReadOnlyBooleanWrapper diagramHidden = new ReadOnlyBooleanWrapper();
  private final ReadOnlyBooleanWrapper stateHidden = new ReadOnlyBooleanWrapper();
  private final ReadOnlyObjectWrapper<Optional<EventLabels>> labels =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private Optional<Lesson> playing = Optional.empty();
  private boolean isLessonAsking;
  private boolean lessonHidesStatus;
  private Suspense story = Suspense.NONE;
  private int optionCount;
  private int upcomingChoices;

  public OpenQuestion() {}

  /// Whether a lesson's question awaits its answer, even if an earlier page is being shown, or a
  /// story's question is shown or about to be.
  public ReadOnlyBooleanProperty openProperty() {
    return open.getReadOnlyProperty();
  }

  public boolean isLessonPlaying() {
    return playing.isPresent();
  }

  public boolean isOpen() {
    return open.get();
  }

  /// Whether the open question is a lesson's, which also hides some results of earlier steps.
  public boolean isLessonAsking() {
    return isLessonAsking;
  }

  /// Whether a lesson hides the status, and with it the curves and the messages that would tell it.
  /// A story shows all that its steps have done.
  public boolean lessonHidesStatus() {
    return lessonHidesStatus;
  }

  /// Whether the space–time diagram is hidden. It is while a lesson's question is open, unless the
  /// lesson asks about the diagram.
  public ReadOnlyBooleanProperty diagramHiddenProperty() {
    return diagramHidden.getReadOnlyProperty();
  }

  /// Whether the status and the verdicts on a partition's sides are hidden. They are hidden while a
  /// question is open, and on the pages where they would give away a later one.
  public ReadOnlyBooleanProperty statusHiddenProperty() {
    return statusHidden.getReadOnlyProperty();
  }

  public boolean isStatusHidden() {
    return statusHidden.get();
  }

  /// Returns the headline of the harm, if any, that the open lesson sees in `shown`.
  public Optional<String> harm(ClusterSnapshot shown) {
    return playing.flatMap(lesson -> lesson.harmIn(shown)).map(text -> text.in(Lessons.language()));
  }

  /// Whether the counter type and link faults are hidden. In a lesson that asks the user to find a
  /// fault, they would reveal the answer.
  public ReadOnlyBooleanProperty setupHiddenProperty() {
    return setupHidden.getReadOnlyProperty();
  }

  public boolean isSetupHidden() {
    return setupHidden.get();
  }

  /// Whether cards and messages hide their entries and vectors. They are hidden with the setup, and
  /// during a question about the space–time diagram, because they count the updates in a node's
  /// past.
  public ReadOnlyBooleanProperty stateHiddenProperty() {
    return stateHidden.getReadOnlyProperty();
  }

  public boolean isStateHidden() {
    return stateHidden.get();
  }

  /// The labels that the space–time diagram shows while a lesson's question is open, whichever the
  /// user has chosen; otherwise empty.
  public ReadOnlyObjectProperty<Optional<EventLabels>> labelsProperty() {
    return labels.getReadOnlyProperty();
  }

  /// The number of options of the question on screen; 0 if there are none.
  public int optionCount() {
    return optionCount;
  }

  /// The number of choices that are about to appear; 0 if there are none.
  public int upcomingChoices() {
    return upcomingChoices;
  }

  /// Returns the placeholder text that replaces information that would reveal the answer.
  public static Phrase message(String key) {
    return TEXTS.phrase(key);
  }

  /// Follows the current lesson. Hiding its pane frees the answer keys, but reveals nothing.
  public void follow(Lessons lessons) {
    follow(lessons.unhiddenView());
    if (lessons.isHidden()) {
      optionCount = 0;
      upcomingChoices = 0;
      playing = Optional.empty();
    }
  }

  public void follow(View view) {
    var page = new ShownPage(view);
    optionCount = page.question().map(question -> question.options().size()).orElse(0);
    upcomingChoices = page.upcomingChoices();
    setupHidden.set(
        switch (view) {
          case View.Starting(var lesson) -> lesson.kind() == Lesson.Kind.HUNT;
          case View.Playing(var lesson, var progress) ->
              page.isHunt() && progress.hasTaskLeft(lesson);
          case View.Closed _, View.Choice _ -> false;
        });
    playing = view instanceof View.Playing(var lesson, _) ? Optional.of(lesson) : Optional.empty();
    isLessonAsking = setupHidden.get() || page.awaitsAnswer();
    lessonHidesStatus = isLessonAsking || page.hidesStatus();
    update();
    var needsDiagram = playing.filter(it -> it.figure() == Lesson.Figure.SPACE_TIME).isPresent();
    diagramHidden.set(setupHidden.get() || (isLessonAsking && !needsDiagram));
    stateHidden.set(setupHidden.get() || (isLessonAsking && needsDiagram));
    labels.set(
        isLessonAsking ? Optional.of(page.labels().orElse(EventLabels.NONE)) : Optional.empty());
  }

  public void followStory(Suspense now) {
    story = now;
    update();
  }

  public boolean isAtLeast(Suspense level) {
    return story.compareTo(level) >= 0;
  }

  private void update() {
    boolean isStoryAsking = story == Suspense.ASKING;
    open.set(isLessonAsking || isStoryAsking);
    statusHidden.set(lessonHidesStatus || isStoryAsking);
  }
}
