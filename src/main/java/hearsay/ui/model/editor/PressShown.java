package hearsay.ui.model.editor;

import hearsay.run.StoryDraft;
import hearsay.story.Lecture;
import java.util.Arrays;
import java.util.stream.Collectors;

/// Finds the press shown in a text whose typing has not been applied.
final class PressShown {
  private PressShown() {}

  /// Returns the press shown or, if words have been typed directly after it, the last of those.
  static Lecture.Position latestIn(StoryDraft draft, Lecture typed) {
    var shown = typed.align(draft.lecture(), draft.position());
    var applied =
        Arrays.stream(
                LineAlignment.partners(
                    draft.text().lines().toList(), typed.text().lines().toList()))
            .mapToObj(index -> index + 1)
            .collect(Collectors.toSet());
    var presses = typed.scenes().get(shown.scene()).presses();
    var latest = shown;
    for (int press = shown.press() + 1;
        press < presses.size() && presses.get(press).hasWords();
        press++) {
      var next = new Lecture.Position(shown.scene(), press);
      if (typed.line(next) == typed.line(latest)) {
        continue; // the press that is added to mark a question's answer
      } else if (applied.contains(typed.line(next))) {
        break;
      }
      latest = next;
    }
    return latest;
  }
}
