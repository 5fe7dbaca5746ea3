package hearsay.ui.model;

import hearsay.journal.spacetime.EventLabels;
import hearsay.story.Cue;
import hearsay.ui.model.settings.StageView;
import javafx.beans.property.Property;
import org.jspecify.annotations.Nullable;

/// Applies a story's `show` lines, and afterwards brings back the user's stage and labels. A choice
/// that the user makes meanwhile holds until the story's next one. Application thread only.
final class StoryStage {
  private final Borrowed<StageView> stage;
  private final Borrowed<EventLabels> labels;
  private Cue.@Nullable Show shown;

  StoryStage(Property<StageView> stage, Property<EventLabels> labels) {
    this.stage = new Borrowed<>(stage);
    this.labels = new Borrowed<>(labels);
  }

  /// @param wanted null if the story leaves the choice to the user
  void show(Cue.@Nullable Show wanted, boolean isNewScene) {
    if (wanted == null) {
      release();
    } else if (isNewScene || !wanted.equals(shown)) {
      shown = wanted;
      labels.set(wanted.labels());
      stage.set(
          switch (wanted.stage()) {
            case GRAPH -> StageView.GRAPH;
            case BOTH -> StageView.BOTH;
            case DIAGRAM -> StageView.DIAGRAM;
          });
    }
  }

  void release() {
    if (shown != null) {
      shown = null;
      stage.release();
      labels.release();
    }
  }

  /// The stage that the user has chosen, which is the one to save.
  StageView usersStage() {
    return stage.users();
  }

  private static final class Borrowed<T> {
    private final Property<T> property;
    private T before;
    private @Nullable T imposed;

    Borrowed(Property<T> property) {
      this.property = property;
      before = property.getValue();
    }

    void set(T value) {
      before = imposed == null ? property.getValue() : before;
      imposed = value;
      property.setValue(value);
    }

    T users() {
      return property.getValue().equals(imposed) ? before : property.getValue();
    }

    void release() {
      property.setValue(users());
      imposed = null;
    }
  }
}
