package hearsay.ui.model.steps;

import hearsay.journal.analysis.StepText;
import hearsay.journal.event.Step;
import hearsay.verify.rule.ModelStep;
import java.util.List;
import java.util.stream.Stream;

/// The steps so far: those of the open story, followed by the user's own moves.
///
/// @param storyLength the number of all the story's steps; 0 if no story is open
public record StepList(boolean isManual, List<ModelStep> played, int storyLength, List<Step> own) {
  static final StepList AUTOMATIC = new StepList(false, List.of(), 0, List.of());

  public StepList {
    played = List.copyOf(played);
    own = List.copyOf(own);
  }

  /// Returns each step in the notation of stories, or in words if that has none for it.
  public List<String> labels() {
    return Stream.concat(
            played.stream().map(it -> it.toString().replace(">", " > ")),
            own.stream().map(StepText::label))
        .toList();
  }

  /// Whether the open story has a step that can be played now.
  public boolean hasNext() {
    return played.size() < storyLength && own.isEmpty();
  }
}
