package hearsay.ui.model;

import hearsay.journal.Journal;
import hearsay.journal.causality.EventDistance;
import hearsay.journal.spacetime.RunEvents;
import hearsay.run.Run;
import hearsay.teach.practice.Exercise;
import hearsay.teach.practice.Handout;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.lesson.Practice;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Shows the recorded run of the practice problem that is being watched, and afterwards the place
/// that was shown before. Application thread only.
final class PracticePlayback {
  private final SelectionState selection;
  private final Captions captions;
  private final Timeline timeline;
  private final Practice practice;

  /// The place behind Practice; null outside it.
  private Run.@Nullable Place covered;

  PracticePlayback(
      ModeSwitch modes,
      Practice practice,
      Timeline timeline,
      SelectionState selection,
      Captions captions) {
    this.selection = selection;
    this.captions = captions;
    this.timeline = timeline;
    this.practice = practice;
    modes.modeProperty().subscribe((_, now) -> follow(now));
  }

  private void follow(WindowMode now) {
    var behind = covered == null ? timeline.script().mark() : covered;
    covered = now instanceof WindowMode.Practising ? behind : null;
    if (now instanceof WindowMode.Practising(var watched, _) && watched != null) {
      showRun(watched);
    } else if (!behind.equals(timeline.script().mark())) {
      captions.clear();
      timeline.show(behind);
    }
  }

  private void showRun(Handout handout) {
    var run = Run.ofProblem(handout.recording(), handout::title);
    var wrong = wrongBoxes(handout.exercise());
    int taken = wrong.isEmpty() ? 0 : run.stepsBefore(wrong.getLast().position() + 1);
    var steps = run.steps();
    timeline.show(
        new Run.Place(run, taken < steps.size() ? steps.get(taken).begin() : run.journal().end()));
    if (wrong.size() == 2 && handout.exercise().labels().isClock()) {
      compare(run.journal(), wrong);
    }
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
    selection.select(new Selection.Event(positions.getFirst()));
    selection.measure(
        new Measure.Between(EventDistance.of(journal, positions.getFirst(), positions.getLast())));
  }
}
