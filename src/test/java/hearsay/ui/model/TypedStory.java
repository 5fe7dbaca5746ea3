package hearsay.ui.model;

import hearsay.story.Lecture;
import hearsay.story.StoryException;
import java.util.ArrayList;
import java.util.Optional;

/// Opens a story from its text.
public final class TypedStory {
  private TypedStory() {}

  /// Returns why the story is refused, unless earlier presses delay that decision.
  public static Optional<String> open(LabViewModel model, String text) {
    var errors = new ArrayList<StoryException>();
    try {
      model.storyPlayer().play(Lecture.parse(text), () -> {}, () -> {}, errors::add);
    } catch (StoryException wrong) {
      errors.add(wrong);
    }
    return errors.stream().map(StoryException::getMessage).findFirst();
  }
}
