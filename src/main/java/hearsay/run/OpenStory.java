package hearsay.run;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.story.Lecture;
import hearsay.story.StoryException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The identity of the scenes that are listed, edited and saved together: those of a story's text,
/// and those that the user has added. It stays the same when the text is edited.
public final class OpenStory {
  /// The text that was opened or last edited, if any.
  Lecture lecture = new Lecture(List.of());

  /// The scenes of [#lecture].
  List<Scene> scenes = List.of();

  /// Whether the script has had to drop a scene that is not in the text.
  boolean hasLostScene;

  /// The scene that the user has chosen to give alone, if any.
  Lecture.@Nullable Part givenAlone;

  /// The scene at which the user entered the story, until an earlier one is shown. *Back* and
  /// *Next* pass over the scenes before it, which would give their answers away.
  @Nullable Slot entry;

  OpenStory() {}

  /// Whether this story has a text, to which the draft adds the user's steps.
  public boolean isExtendedBy(StoryDraft draft) {
    return !scenes.isEmpty() && !draft.text().equals(lecture.text());
  }

  /// The text that was opened or last edited; empty if there is none.
  public String text() {
    return lecture.text();
  }

  public Lecture lecture() {
    return lecture;
  }

  /// The scenes of the text, in their order.
  public List<Scene> scenes() {
    return scenes;
  }

  /// Plays one scene to its end, on any thread.
  public interface Recording {
    RecordedScene make() throws IOException, StoryException;
  }

  /// Prepares to play one of the [#scenes] that has a built-in rule, on nodes of its own that no
  /// other machine can reach.
  public Recording recording(Scene scene) {
    var text = lecture;
    var part = Objects.requireNonNull(scene.source());
    var first =
        scenes.stream()
            .filter(it -> it.source() != null && it.source().story() == part.story())
            .findFirst()
            .orElseThrow()
            .setup();
    var base =
        ClusterSettings.of(1).withRule(first.rule()).withSeed(first.seed()).withHost(first.host());
    return () -> RecordedScene.of(text, List.of(part), _ -> base).getFirst();
  }

  void set(Lecture text, List<Scene> planned) {
    lecture = text;
    scenes = planned;
    hasLostScene = false;
  }
}
