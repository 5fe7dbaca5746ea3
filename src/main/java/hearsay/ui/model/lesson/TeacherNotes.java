package hearsay.ui.model.lesson;

import hearsay.run.Scene;
import hearsay.story.Lecture;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.settings.LabSettings.NotesBounds;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.jspecify.annotations.Nullable;

/// View model of the teacher notes window, which the class does not see. Application thread only.
public final class TeacherNotes {
  private static final long SECOND_NANOS = 1_000_000_000L;

  private final BooleanProperty shown = new SimpleBooleanProperty();
  private final ObjectProperty<@Nullable NotesBounds> place = new SimpleObjectProperty<>();
  private final BooleanProperty revealed = new SimpleBooleanProperty();
  private final ReadOnlyObjectWrapper<Time> time =
      new ReadOnlyObjectWrapper<>(new Time(0, OptionalInt.empty(), 0));
  private final ReadOnlyObjectWrapper<Optional<StoryPage>> story =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final Stopwatch part = new Stopwatch();
  private final Stopwatch whole = new Stopwatch();

  /// The time spent on the current scene or lesson, its planned length, and the time spent on the
  /// whole lecture.
  public record Time(long seconds, OptionalInt plannedMinutes, long totalSeconds) {}

  /// The notes for one press of a story. The note and the choices may be empty.
  ///
  /// @param next what the next press will do
  /// @param choices those of the question shown, with their explanations, one on each line
  public record StoryPage(String scene, String note, String next, String choices) {}

  public TeacherNotes(@Nullable NotesBounds remembered) {
    place.set(remembered);
  }

  public BooleanProperty shownProperty() {
    return shown;
  }

  /// The window's last bounds; null if it was never opened.
  public ObjectProperty<@Nullable NotesBounds> placeProperty() {
    return place;
  }

  public void toggle() {
    shown.set(!shown.get());
  }

  /// Whether the window shows what could answer a question: the notes, and what comes next.
  public BooleanProperty revealedProperty() {
    return revealed;
  }

  /// The elapsed time. A lesson's time stops when the lesson ends.
  public ReadOnlyObjectProperty<Time> timeProperty() {
    return time.getReadOnlyProperty();
  }

  public void resetTime() {
    part.subject = null;
    whole.subject = null;
  }

  public ReadOnlyObjectProperty<Optional<StoryPage>> storyProperty() {
    return story.getReadOnlyProperty();
  }

  /// Updates [#storyProperty] once per frame. A closed window does not ask for the page.
  public void followStory(Supplier<Optional<StoryPage>> page) {
    story.set(shown.get() ? page.get() : Optional.empty());
  }

  /// Advances the time.
  ///
  /// @param scenes those of the open story, if any
  /// @param index that of the scene shown
  public void onFrame(long nanos, View view, List<Scene> scenes, int index) {
    if (view instanceof View.Playing(var lesson, var progress)) {
      if (progress.phase() != Phase.FINISHED) {
        advance(nanos, lesson, lesson, () -> OptionalInt.of(lesson.minutes()));
      }
    } else {
      var first = scenes.stream().findFirst().map(Scene::source);
      var scene = scenes.stream().skip(index).findFirst().map(Scene::source);
      advance(
          nanos, first, scene, () -> scene.map(Lecture.Part::minutes).orElse(OptionalInt.empty()));
    }
  }

  private void advance(long nanos, Object lecture, Object scene, Supplier<OptionalInt> minutes) {
    long seconds = part.secondsOf(scene, nanos);
    long total = whole.secondsOf(lecture, nanos);
    if (shown.get()) {
      time.set(new Time(seconds, minutes.get(), total));
    }
  }

  /// Starts again from zero whenever its subject changes.
  private static final class Stopwatch {
    private @Nullable Object subject;
    private long beginNanos;

    long secondsOf(Object current, long nanos) {
      if (!current.equals(subject)) {
        subject = current;
        beginNanos = nanos;
      }
      return (nanos - beginNanos) / SECOND_NANOS;
    }
  }
}
