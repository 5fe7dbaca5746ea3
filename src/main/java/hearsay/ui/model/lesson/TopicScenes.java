package hearsay.ui.model.lesson;

import hearsay.run.OpenStory;
import hearsay.run.Outline;
import hearsay.run.RunController;
import hearsay.teach.course.CourseTopic;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.work.Entry.Fact;
import hearsay.ui.model.work.StudentWork;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.LongSupplier;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// Plays the scenes of a topic as a lecture of their own, and records which have been watched.
/// Application thread only.
public final class TopicScenes {
  /// The longest time between the two halves of a double press.
  private static final long DOUBLE_PRESS_NANOS = 500_000_000;

  /// What plays a topic's scenes.
  public interface Player {
    /// Plays the scenes from the one with an index, and calls `opened` once it is shown.
    void play(CourseTopic topic, int scene, Runnable opened);
  }

  /// What the forward button and key do.
  public enum Forward {
    /// Shows the next press.
    NEXT,
    /// Undoes what the student has changed in the scene.
    RETURN,
    /// Nothing, because the last press has only just been shown.
    WAIT,
    /// Opens the next part of the course.
    CONTINUE
  }

  /// Where a student is in the scenes of a topic.
  ///
  /// @param isAtStart whether *Back* would leave them
  public record Watching(CourseTopic topic, boolean isAtStart, Forward forward) {}

  /// A topic, and the text of its story. Once that is edited, the story is no longer the topic's.
  private record Opened(CourseTopic topic, String text) {}

  private final RunController run;
  private final ModeSwitch modes;
  private final BooleanExpression presenting;
  private final StudentWork work;
  private final LongSupplier frameNanos;
  private final Player player;
  private final Map<OpenStory, Opened> opened = new WeakHashMap<>();
  private final ReadOnlyObjectWrapper<Optional<Watching>> watching =
      new ReadOnlyObjectWrapper<>(Optional.empty());

  private boolean wasAtEnd;
  private Pause pause = Pause.NONE;
  private long pausedAtNanos;

  /// A pause is timed from the frame after its cause, because an idle window has no recent frame.
  private enum Pause {
    NONE,
    DUE,
    RUNNING
  }

  public TopicScenes(
      RunController run,
      ModeSwitch modes,
      BooleanExpression presenting,
      StudentWork work,
      LongSupplier frameNanos,
      Player player) {
    this.run = run;
    this.modes = modes;
    this.presenting = presenting;
    this.work = work;
    this.frameNanos = frameNanos;
    this.player = player;
  }

  /// The [#now] of the latest frame.
  public ReadOnlyObjectProperty<Optional<Watching>> watchingProperty() {
    return watching.getReadOnlyProperty();
  }

  /// Returns the student's place. It is empty outside a topic's scenes, and while presenting them.
  public Optional<Watching> now() {
    return topic().filter(_ -> !presenting.get()).map(this::placeIn);
  }

  private Optional<CourseTopic> topic() {
    var story = run.script().story();
    return Optional.ofNullable(opened.get(story))
        .filter(it -> it.text.equals(story.text()))
        .filter(_ ->
            modes.get() instanceof WindowMode.Presenting || modes.get() instanceof WindowMode.Lab)
        .map(Opened::topic);
  }

  private Watching placeIn(CourseTopic topic) {
    var outline = run.script().outline();
    boolean isAtStart =
        outline.index() == 0 && outline.press().isPresent() && outline.pressIndex() == 0;
    var forward =
        run.canReturnToStory()
            ? Forward.RETURN
            : outline.nextPress().isPresent()
                ? Forward.NEXT
                : wasAtEnd && !isPausing() ? Forward.CONTINUE : Forward.WAIT;
    return new Watching(topic, isAtStart, forward);
  }

  /// Whether a press of the forward key may be the second half of a double press, which would skip
  /// the last words of the scenes, or the first page of what follows them.
  public boolean isPausing() {
    return pause != Pause.NONE;
  }

  /// Begins such a pause.
  public void pause() {
    pause = Pause.DUE;
  }

  void open(CourseTopic topic, int scene) {
    player.play(
        topic,
        scene,
        () -> {
          var story = run.script().story();
          opened.put(story, new Opened(topic, story.text()));
        });
  }

  /// Makes the open scenes an ordinary story, so that they are not recorded again.
  void forget() {
    opened.clear();
  }

  void onFrame() {
    topic().ifPresent(it -> recordWatched(it, run.script().outline()));
    boolean isAtEnd =
        now()
            .filter(it -> it.forward == Forward.WAIT || it.forward == Forward.CONTINUE)
            .isPresent();
    if (pause == Pause.DUE || (isAtEnd && !wasAtEnd)) {
      pause = Pause.RUNNING;
      pausedAtNanos = frameNanos.getAsLong();
    } else if (frameNanos.getAsLong() - pausedAtNanos >= DOUBLE_PRESS_NANOS) {
      pause = Pause.NONE;
    }
    wasAtEnd = isAtEnd;
    var now = now();
    if (!now.equals(watching.get())) {
      watching.set(now);
    }
  }

  private void recordWatched(CourseTopic topic, Outline outline) {
    var shown = run.script().place().run();
    if (outline.press().isPresent()
        && outline.index() < topic.scenes().size()
        && outline.pressIndex() == shown.presses().size() - 1) {
      var scene = topic.scenes().get(outline.index()).id();
      work.add(new Fact(Fact.Kind.WATCHED, scene));
    }
  }
}
