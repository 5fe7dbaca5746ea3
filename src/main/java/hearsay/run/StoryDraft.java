package hearsay.run;

import hearsay.story.Lecture;
import java.util.List;

/// The whole of an [OpenStory] as text.
///
/// @param lecture the scenes that a story can hold; it has none if there is no such scene
/// @param position the place shown
/// @param omissions why scenes are missing from the text; empty if it has them all
/// @param extended the story's scenes in which the user's steps were inserted
/// @param obstacles why other steps could not be inserted, and have a scene of their own
/// @param improvised how many scenes were added to keep what the user improvised inside a story
/// @param dependsOnTiming whether the user's own steps may end differently when they are played
public record StoryDraft(
    Lecture lecture,
    Lecture.Position position,
    List<String> omissions,
    List<Extension> extended,
    List<String> obstacles,
    int improvised,
    boolean dependsOnTiming) {
  /// A scene with inserted steps.
  ///
  /// @param scene counted from 1
  /// @param isInside whether steps or words of the scene follow them
  public record Extension(int scene, boolean isInside) {}

  public StoryDraft {
    omissions = List.copyOf(omissions);
    extended = List.copyOf(extended);
    obstacles = List.copyOf(obstacles);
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
