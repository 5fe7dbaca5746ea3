package hearsay.ui.model.editor;

import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.verdict.Settling;
import hearsay.run.Run;
import hearsay.run.StoryDraft;
import hearsay.story.Lecture;
import java.util.Arrays;
import java.util.stream.Collectors;

/// What *Add words* and *Add question* need to know about the press shown.
final class PressShown {
  private PressShown() {}

  /// Whether a question at a place should hold the messages of the step before it: if they still
  /// move or, however long the user has waited, if they are all that the step does to the values,
  /// as after a restart or a heal. An update that has spread stays as the user sees it.
  static boolean hasGossip(Run.Place place) {
    var journal = place.run().journal();
    var steps = place.run().steps();
    int taken = place.run().stepsBefore(place.position());
    if (taken == 0) {
      return false;
    }
    long begin = steps.get(taken - 1).begin();
    long end = taken < steps.size() ? steps.get(taken).begin() : journal.end();
    var last = journal.snapshotAt(end);
    return !last.waitsForUser()
        && (!Settling.isSettled(last)
            || (steps.get(taken - 1).step().updates().isEmpty()
                && journal.read(begin, Math.toIntExact(end - begin)).stream()
                    .anyMatch(entry ->
                        entry.event() instanceof JournalEvent.FrameDelivered it
                            && !it.after().equals(it.before()))));
  }

  /// Finds the press in a text whose typing has not been applied. Returns the press shown or, if
  /// words have been typed directly after it, the last of those.
  static Lecture.Position latestIn(StoryDraft draft, Lecture typed) {
    var shown = typed.align(draft.lecture(), draft.position());
    var applied =
        Arrays.stream(
                LineAlignment.partners(
                    draft.text().lines().toList(), typed.text().lines().toList()))
            .mapToObj(index -> index + 1)
            .collect(Collectors.toSet());
    var scene = typed.scenes().get(shown.scene());
    var presses = scene.presses();
    var latest = shown;
    for (int press = shown.press() + 1; press < presses.size(); press++) {
      var next = new Lecture.Position(shown.scene(), press);
      var steps = scene.steps().subList(presses.get(press - 1).taken(), presses.get(press).taken());
      if (!steps.stream().allMatch(it -> it.command() instanceof Step.OnTime)) {
        break;
      } else if (presses.get(press).text().isEmpty() || typed.line(next) == typed.line(latest)) {
        continue; // a `play`, or the press that is added to mark a question's answer
      } else if (applied.contains(typed.line(next))) {
        break;
      }
      latest = next;
    }
    return latest;
  }
}
