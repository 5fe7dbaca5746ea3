package hearsay.ui.model;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.UnsavedWork;
import java.util.List;
import java.util.stream.Stream;

/// Gives the [ModeSwitch] access to the features that depend on it.
record WindowFeatures(LabViewModel lab) implements ModeSwitch.Features {

  /// Free clicks do not count, and the answers of lessons and Practice are normally stored.
  @Override
  public List<UnsavedWork> unsaved() {
    return Stream.of(
            lab.storyFiles().unsaved(),
            lab.recordings().unsavedBookmarks(),
            lab.workAlerts().unsaved())
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public void forgetStoryEdits() {
    lab.editor().forgetEdits();
  }

  @Override
  public void closeLessonList() {
    lab.lessons().closeList();
  }

  @Override
  public void returnTo(ClusterSettings previous) {
    lab.choice().returnTo(previous);
  }
}
