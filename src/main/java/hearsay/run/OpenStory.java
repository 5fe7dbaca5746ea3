package hearsay.run;

import hearsay.story.Lecture;
import java.util.List;

/// The identity of the scenes that are listed, edited and saved together: those of a story's text,
/// and those that the user has added. It stays the same when the text is edited.
public final class OpenStory {
  /// The text that was opened or last edited, if any.
  Lecture lecture = new Lecture(List.of());

  /// The scenes of [#lecture].
  List<Scene> scenes = List.of();

  /// Whether the script has had to drop a scene that is not in the text.
  boolean hasLostScene;

  OpenStory() {}

  /// Whether this story has a text, to which the draft adds the user's steps.
  public boolean isExtendedBy(StoryDraft draft) {
    return !scenes.isEmpty() && !draft.text().equals(lecture.text());
  }

  /// The text that was opened or last edited; empty if there is none.
  public String text() {
    return lecture.text();
  }

  void set(Lecture text, List<Scene> planned) {
    lecture = text;
    scenes = planned;
    hasLostScene = false;
  }
}
