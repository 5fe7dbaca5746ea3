package hearsay.ui.model.steps;

import hearsay.base.text.Direction;
import hearsay.base.text.Texts;
import hearsay.run.Outline;
import hearsay.run.Scene;
import hearsay.story.Cue;
import hearsay.ui.model.setup.ClusterChoice;
import java.util.List;
import java.util.stream.Stream;

/// What the list of scenes shows.
///
/// @param index the scene shown, or the one from which a detour began
/// @param isAside whether the user has left an unfinished story
/// @param canReturn whether *Return to story* would change anything
public record SceneList(List<Scene> scenes, int index, boolean isAside, boolean canReturn) {
  private static final Texts TEXTS = Texts.of(SceneList.class);

  static final SceneList NONE = new SceneList(List.of(), 0, false, false);

  public SceneList {
    scenes = List.copyOf(scenes);
  }

  static SceneList of(Outline outline, boolean canReturn) {
    return new SceneList(outline.scenes(), outline.index(), outline.isAside(), canReturn);
  }

  /// The title of the whole lecture; empty if it has none.
  public String lectureTitle() {
    return scenes.stream()
        .flatMap(it -> it.cues().stream())
        .flatMap(
            it -> it.content() instanceof Cue.Title(var text) ? Stream.of(text) : Stream.empty())
        .findFirst()
        .orElse("");
  }

  /// Whether the current scene shows a board and no cluster.
  public boolean isBoardOnly() {
    return index < scenes.size() && scenes.get(index).presses().getFirst().board().isAlone();
  }

  /// Whether there is a title to show or another scene to choose.
  public boolean isShown() {
    return scenes.size() > 1 || scenes.stream().anyMatch(it -> !it.title().isEmpty());
  }

  /// Returns a scene's title as written, or else describes its setup.
  public String name(int scene) {
    var title = scenes.get(scene).title();
    var setup = scenes.get(scene).setup();
    return title.isEmpty()
        ? TEXTS.get("scene.untitled", ClusterChoice.name(setup), setup.nodes())
        : title;
  }

  /// Returns a text such as "scene 4 of 7".
  public String position() {
    return TEXTS.get("scene.position", index + 1, scenes.size());
  }

  /// Returns the current scene's name and position.
  public String heading() {
    return Direction.isolated(name(index)) + " · " + position();
  }
}
