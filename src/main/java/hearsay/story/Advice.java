package hearsay.story;

import hearsay.base.text.Printable;
import java.util.ArrayList;
import java.util.List;

/// Looks for valid lines that may not do what their author meant.
final class Advice {
  private Advice() {}

  static List<StoryWarning> on(Lecture lecture) {
    var lines = lecture.text().split("\\R", -1);
    var warnings = new ArrayList<StoryWarning>();
    for (var story : lecture.stories()) {
      for (var cue : story.prose().cues()) {
        int next = cue.line() + 1;
        if (cue.content() instanceof Cue.Words words
            && story.sources().stream().anyMatch(it -> it.place().line() == next)
            && LineSlips.endsSentence(lines[next - 1], words.text())) {
          var slip = StoryException.of("slip.sentence", Printable.shortened(lines[next - 1]));
          warnings.add(new StoryWarning(next, String.valueOf(slip.orAtLine(next).getMessage())));
        }
      }
    }
    return warnings;
  }
}
