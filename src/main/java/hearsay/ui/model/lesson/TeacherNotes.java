package hearsay.ui.model.lesson;

import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.settings.LabSettings.NotesBounds;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyLongProperty;
import javafx.beans.property.ReadOnlyLongWrapper;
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
  private final ReadOnlyLongWrapper seconds = new ReadOnlyLongWrapper();
  private final ReadOnlyObjectWrapper<Optional<StoryPage>> story =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private boolean isTiming;
  private long beginNanos;

  /// The notes for one press of a story. The words and the note may be empty.
  ///
  /// @param next what the next press will do
  public record StoryPage(String scene, String words, String note, String next) {}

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

  /// The lesson's elapsed time in seconds. The value stops increasing when the lesson ends.
  public ReadOnlyLongProperty secondsProperty() {
    return seconds.getReadOnlyProperty();
  }

  public ReadOnlyObjectProperty<Optional<StoryPage>> storyProperty() {
    return story.getReadOnlyProperty();
  }

  /// Updates [#storyProperty] once per frame. A closed window does not ask for the page.
  public void followStory(Supplier<Optional<StoryPage>> page) {
    story.set(shown.get() ? page.get() : Optional.empty());
  }

  public void onFrame(long nanos, View view) {
    if (!(view instanceof View.Playing(_, var progress))) {
      isTiming = false;
      return;
    }
    if (!isTiming) {
      isTiming = true;
      beginNanos = nanos;
    }
    if (progress.phase() != Phase.FINISHED) {
      seconds.set((nanos - beginNanos) / SECOND_NANOS);
    }
  }
}
