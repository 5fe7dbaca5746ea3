package hearsay.ui.model.gossip;

import hearsay.run.OpenStory;
import hearsay.run.Scene;
import hearsay.story.StoryException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The curves of the scenes with which a story's scene is [compared][ComparedScenes]. It plays them
/// in the background, so the presenter may have skipped them. Not thread-safe.
final class EarlierCurves {
  private static final Logger LOG = LoggerFactory.getLogger(EarlierCurves.class);

  private final Executor executor;
  private final Map<Scene, CompletableFuture<SceneCurves>> played = new HashMap<>();
  private List<CompletableFuture<SceneCurves>> compared = List.of();

  EarlierCurves(Executor executor) {
    this.executor = executor;
  }

  /// Begins to play the scenes that `scene` is compared with, unless they have been played.
  void enter(OpenStory story, Scene scene) {
    played.keySet().retainAll(story.scenes());
    var earlier =
        story.scenes().stream()
            .takeWhile(it -> scene.source() != null && !scene.source().equals(it.source()))
            .toList();
    compared =
        ComparedScenes.of(scene, earlier).stream()
            .map(it -> played.computeIfAbsent(it, _ -> play(story.recording(it))))
            .toList();
  }

  private CompletableFuture<SceneCurves> play(OpenStory.Recording recording) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return SceneCurves.atEndOf(recording.make());
          } catch (IOException | StoryException failed) {
            LOG.warn("The chart lacks an earlier scene: {}", failed.getMessage());
            return SceneCurves.NONE;
          }
        },
        executor);
  }

  /// Returns the curves that are ready, in the order of their scenes.
  List<SceneCurves> ready() {
    return compared.stream()
        .filter(it -> it.state() == Future.State.SUCCESS)
        .map(CompletableFuture::resultNow)
        .toList();
  }

  boolean isPlaying() {
    return compared.stream().anyMatch(it -> !it.isDone());
  }
}
