package hearsay.run;

import hearsay.story.Lecture;
import java.util.List;

/// The whole of an [OpenStory] as text.
///
/// @param lecture the scenes that a story can hold; it has none if there is no such scene
/// @param position the place shown
/// @param omissions why scenes are missing from the text; empty if it has them all
/// @param improvised how many scenes were added to keep what the user improvised inside a story
/// @param dependsOnTiming whether the user's own steps may end differently when they are played
public record StoryDraft(
    Lecture lecture,
    Lecture.Position position,
    List<String> omissions,
    int improvised,
    boolean dependsOnTiming) {
  public StoryDraft {
    omissions = List.copyOf(omissions);
  }

  public String text() {
    return lecture.text();
  }

  /// The line of the place shown, counted from 1.
  public int line() {
    return lecture.stories().isEmpty() ? 1 : lecture.line(position);
  }

  Lecture.Position positionIn(Lecture edited) {
    return lecture.stories().isEmpty() ? position : edited.find(lecture, position);
  }
}
