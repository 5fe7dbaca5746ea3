package hearsay.ui.model;

import hearsay.teach.practice.Handout;
import hearsay.ui.model.history.Run;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.lesson.Practice;
import hearsay.ui.model.settings.StageView;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/// Shows the recorded run of a practice problem, with the problem's labels on the diagram. The
/// window's cluster and any lesson wait behind it, and come back afterwards. Application thread
/// only.
final class PracticePlayback {
  private final LabViewModel lab;
  private final Timeline timeline;
  private final Practice practice;
  private Subscription restore = Subscription.EMPTY;

  /// The live run behind the recording; null if none is being watched.
  private @Nullable Run covered;

  PracticePlayback(LabViewModel lab) {
    this.lab = lab;
    timeline = lab.timeline();
    practice = lab.lessons().practice();
    practice.modeProperty().subscribe((_, mode) -> follow(mode));
  }

  /// Returns to the problem if the user has closed its recording.
  void onFrame() {
    if (timeline.run().equals(covered)) {
      practice.open();
    }
  }

  private void follow(Practice.Mode mode) {
    restore.unsubscribe();
    restore = Subscription.EMPTY;
    var attempt = practice.attemptProperty().get();
    if (mode == Practice.Mode.WATCHING && attempt != null) {
      var lesson = lab.lessons().setAside();
      var run = showRun(attempt.handout());
      restore = Subscription.combine(showLabels(attempt.handout()), run, lesson);
    }
  }

  private Subscription showRun(Handout handout) {
    var left = timeline.place();
    boolean wasLive = timeline.isLive();
    var live = timeline.liveRun();
    var run = Run.ofProblem(handout.session(), handout::title);
    if (timeline.isRecording() && left.run().hasUnsavedBookmarks()) {
      run.follow(left); // so that quitting still asks about them
    }
    int taken = stepsUntilMistake(handout, run);
    var steps = run.steps();
    timeline.show(
        new Run.Place(run, taken < steps.size() ? steps.get(taken).begin() : run.journal().end()));
    covered = live;
    return () -> {
      covered = null;
      lab.captions().clear();
      if (wasLive || !timeline.liveRun().equals(live)) {
        timeline.showNow();
      } else {
        timeline.show(left);
      }
    };
  }

  /// Counts the steps up to and including the one with the last check's mistake; 0 without one.
  private int stepsUntilMistake(Handout handout, Run run) {
    var marking = practice.markingProperty().get();
    if (marking == null || !marking.hasMistake()) {
      return 0;
    }
    var boxes = handout.exercise().boxes();
    return marking.box() < boxes.size()
        ? run.stepsBefore(boxes.get(marking.box()).position() + 1)
        : run.steps().size();
  }

  private Subscription showLabels(Handout handout) {
    var labels = lab.panes().diagramLabelsProperty();
    var users = labels.get();
    var kind = handout.exercise().labels();
    labels.set(kind);
    // Cards do not show logical clocks.
    var stage = kind.isClock() ? StageView.DIAGRAM : StageView.BOTH;
    return stage.override(lab.appearance().stageProperty()).and(() -> labels.set(users));
  }
}
