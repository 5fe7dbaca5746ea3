package hearsay.bench;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.story.StoryException;
import hearsay.story.StoryFile;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// The time to reach each scene of the bundled lectures, at the window's usual message delay. A
/// lecture has more scenes than keep their runs, so each jump starts a cluster.
final class SceneJumps {
  private static final long HOP_NANOS = 1_200_000_000L;

  /// The medians of one scene.
  private record Times(double jumpNanos, double startOverNanos) {}

  private final List<Times> scenes = new ArrayList<>();
  private final List<Long> backNanos = new ArrayList<>();

  private SceneJumps() {}

  static List<Figure> measure(List<String> lectures, int passes) throws IOException {
    var all = new SceneJumps();
    for (var name : lectures) {
      try (var lab = new PulsedLab(ClusterSettings.of(5).withHopNanos(HOP_NANOS))) {
        lab.model()
            .storyPlayer()
            .play(StoryFile.read(Path.of("assets/lectures", name + StoryFile.EXTENSION)));
        lab.pulse();
        all.visitScenes(lab, passes);
      } catch (StoryException wrong) {
        throw new IOException(wrong);
      }
    }
    var worst =
        Collections.max(
            all.scenes, Comparator.comparingDouble(it -> it.jumpNanos() / it.startOverNanos()));
    return List.of(
        figure("worst scene, jump", worst.jumpNanos()),
        figure("worst scene, start over", worst.startOverNanos()),
        figure(
            "back into a scene, median",
            Percentiles.of(all.backNanos.stream().mapToLong(it -> it).toArray()).at(0.5)),
        figure("back into a scene, slowest", Collections.max(all.backNanos).doubleValue()));
  }

  private void visitScenes(PulsedLab lab, int passes) {
    var steps = lab.model().steps();
    int count = steps.scenesProperty().get().scenes().size();
    var jumpNanos = new long[count][passes];
    var startOverNanos = new long[count][passes];
    for (int visit = 0; visit < count * passes; visit++) {
      int scene = (visit + 1) % count;
      jumpNanos[scene][visit / count] = nanosUntilShown(lab, () -> steps.goToScene(scene), scene);
      startOverNanos[scene][visit / count] =
          nanosUntilShown(lab, lab.model().run()::startOver, scene);
    }
    for (int scene = 0; scene < count; scene++) {
      scenes.add(
          new Times(
              Percentiles.of(jumpNanos[scene]).at(0.5),
              Percentiles.of(startOverNanos[scene]).at(0.5)));
      if (scene > 0) {
        steps.goToScene(scene);
        backNanos.add(nanosUntilShown(lab, steps::back, scene - 1));
      }
    }
  }

  private static long nanosUntilShown(PulsedLab lab, Runnable press, int scene) {
    lab.pulse();
    long startNanos = System.nanoTime();
    press.run();
    lab.pulse();
    long nanos = System.nanoTime() - startNanos;
    if (lab.model().steps().scenesProperty().get().index() != scene) {
      throw new IllegalStateException("scene " + (scene + 1) + " is not shown");
    }
    return nanos;
  }

  private static Figure figure(String name, double nanos) {
    return Figure.of(name, Journalling.ON, Unit.MILLIS, nanos / 1e6);
  }
}
