package hearsay.ui.model.presentation;

import static hearsay.ui.model.presentation.Presentation.QUESTION;

import hearsay.journal.text.StepText;
import hearsay.run.UnwrittenPress;
import java.util.stream.Collectors;

/// What the class reads at an [UnwrittenPress].
final class UnwrittenPressText {
  /// The most steps that are named. More are only counted.
  private static final int MAX_NAMED = 3;

  private UnwrittenPressText() {}

  static String of(UnwrittenPress unwrittenPress, boolean isLecture) {
    int kind = isLecture ? 1 : 0;
    return switch (unwrittenPress) {
      case UnwrittenPress.End.OF_STORY -> QUESTION.get("end.story", kind);
      case UnwrittenPress.End.OF_SCENE -> QUESTION.get("end.scene");
      case UnwrittenPress.Return it ->
          QUESTION.get(it.endsComparison() ? "return.compared" : "return", kind, undone(it));
    };
  }

  private static String undone(UnwrittenPress.Return undone) {
    var steps = undone.steps();
    if (undone.count() == 0) {
      return QUESTION.get("undone.scene");
    } else if (undone.count() > Math.min(MAX_NAMED, steps.size())) {
      return QUESTION.get("undone.count", undone.count());
    } else if (steps.size() > 1) {
      var labels = steps.stream().map(StepText::label).collect(Collectors.joining(" · "));
      return QUESTION.get("undone.steps", steps.size(), labels);
    }
    var updates = steps.getFirst().updates();
    return updates.size() == 1
        ? QUESTION.get(
            "undone.update", updates.getFirst().node(), updates.getFirst().operation().toString())
        : QUESTION.get("undone.step", StepText.of(steps.getFirst()));
  }
}
