package hearsay.ui.model.lesson;

import hearsay.run.RunController;
import hearsay.story.Lecture;
import hearsay.teach.course.CourseTopic;
import hearsay.ui.model.settings.UserActivity;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// Plays the scenes of a topic as a lecture of their own, and records which have been watched.
/// Application thread only.
public final class TopicScenes {
  /// What plays a topic's scenes.
  public interface Player {
    /// Plays the scenes from the one with an index, and calls `opened` once it is shown.
    void play(CourseTopic topic, int scene, Runnable opened);
  }

  private record Opened(CourseTopic topic, Lecture.@Nullable Part first) {}

  private final RunController run;
  private final UserActivity activity;
  private final Player player;
  private final ReadOnlyObjectWrapper<Optional<CourseTopic>> topic =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private @Nullable Opened opened;

  public TopicScenes(RunController run, UserActivity activity, Player player) {
    this.run = run;
    this.activity = activity;
    this.player = player;
  }

  /// The topic whose scenes are shown, if any.
  public ReadOnlyObjectProperty<Optional<CourseTopic>> topicProperty() {
    return topic.getReadOnlyProperty();
  }

  void open(CourseTopic wanted, int scene) {
    player.play(
        wanted,
        scene,
        () -> {
          opened = new Opened(wanted, run.script().outline().scenes().getFirst().source());
          topic.set(Optional.empty()); // so that opening the same topic again is heard
          onFrame();
        });
  }

  void forget() {
    opened = null;
  }

  void onFrame() {
    var last = opened;
    if (last == null) {
      topic.set(Optional.empty());
      return;
    }
    var outline = run.script().outline();
    boolean isShown = last.first != null && last.first.equals(outline.scenes().getFirst().source());
    if (isShown != topic.get().isPresent()) {
      topic.set(isShown ? Optional.of(last.topic) : Optional.empty());
    }
    if (isShown
        && outline.index() < last.topic.scenes().size()
        && outline.pressIndex() == run.script().place().run().presses().size() - 1) {
      activity.changeStudy(it -> it.withWatched(last.topic.scenes().get(outline.index()).id()));
    }
  }
}
