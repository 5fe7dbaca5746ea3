package hearsay.ui.model;

import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Practice;
import hearsay.ui.model.settings.StageView;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/// Plays the story of a practice problem in the window, with the problem's labels on the diagram.
/// The user's own view comes back afterwards. Application thread only.
final class PracticePlayback {
  private final LabViewModel lab;
  private Subscription view = Subscription.EMPTY;

  PracticePlayback(LabViewModel lab) {
    this.lab = lab;
    var practice = lab.lessons().practice();
    practice.modeProperty().subscribe((_, mode) -> follow(mode, practice.attemptProperty().get()));
    lab.lessons()
        .viewProperty()
        .subscribe(
            (_, lesson) -> {
              if (lesson instanceof Lessons.View.Starting) {
                practice.close();
              }
            });
  }

  private void follow(Practice.Mode mode, Practice.@Nullable Attempt attempt) {
    view.unsubscribe();
    view = Subscription.EMPTY;
    if (mode == Practice.Mode.WATCHING && attempt != null) {
      lab.lessons().abandon();
      lab.storyPlayer().play(attempt.handout().story());
      var labels = lab.panes().diagramLabelsProperty();
      var users = labels.get();
      var kind = attempt.handout().exercise().labels();
      labels.set(kind);
      // Cards do not show logical clocks.
      var stage = kind.isClock() ? StageView.DIAGRAM : StageView.BOTH;
      view = stage.override(lab.appearance().stageProperty()).and(() -> labels.set(users));
    }
  }
}
