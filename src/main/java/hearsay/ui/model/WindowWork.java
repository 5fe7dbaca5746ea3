package hearsay.ui.model;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.UnsavedWork;
import java.util.List;
import java.util.stream.Stream;

/// All that the user can lose in the window: edited stories, lesson answers and bookmarks. Free
/// clicks do not count, and Practice saves its answers with the settings.
record WindowWork(LabViewModel lab) implements ModeSwitch.Window {

  @Override
  public List<UnsavedWork> unsaved() {
    return Stream.of(
            lab.storyFiles().unsaved(),
            lab.lessons().unsavedAnswers(lab.sessions()),
            lab.sessions().unsavedBookmarks())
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
