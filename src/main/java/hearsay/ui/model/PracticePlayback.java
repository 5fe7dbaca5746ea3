package hearsay.ui.model;

import hearsay.journal.Journal;
import hearsay.journal.causality.EventDistance;
import hearsay.journal.spacetime.RunEvents;
import hearsay.run.Run;
import hearsay.teach.practice.Exercise;
import hearsay.teach.practice.Handout;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.lesson.Practice;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.StageView;
import java.util.List;
import java.util.stream.Stream;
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
    var wrong = wrongBoxes(handout.exercise());
    int taken = wrong.isEmpty() ? 0 : run.stepsBefore(wrong.getLast().position() + 1);
    var steps = run.steps();
    timeline.show(
        new Run.Place(run, taken < steps.size() ? steps.get(taken).begin() : run.journal().end()));
    if (wrong.size() == 2 && handout.exercise().labels().isClock()) {
      compare(run.journal(), wrong);
    }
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

  /// Returns the box of the last check's mistake, or both boxes of a pair with the earlier first.
  private List<Exercise.Box> wrongBoxes(Exercise exercise) {
    var marking = practice.markingProperty().get();
    var boxes = exercise.boxes();
    if (marking == null || !marking.hasMistake()) {
      return List.of();
    } else if (marking.box() < boxes.size()) {
      return List.of(boxes.get(marking.box()));
    }
    var pair = exercise.pairs().get(marking.box() - boxes.size());
    return Stream.of(pair.first(), pair.second()).sorted().map(boxes::get).toList();
  }

  /// Compares two events as a click and a Shift-click on the diagram do.
  private void compare(Journal journal, List<Exercise.Box> pair) {
    var positions =
        RunEvents.of(journal, journal.end()).events().stream()
            .filter(it -> pair.stream().anyMatch(box -> box.key().equals(it.event().key())))
            .map(it -> it.event().position())
            .toList();
    lab.selection().select(new Selection.Event(positions.getFirst()));
    lab.selection()
        .measure(
            new Measure.Between(
                EventDistance.of(journal, positions.getFirst(), positions.getLast())));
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
