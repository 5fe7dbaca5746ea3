package hearsay.ui.model.gossip;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.Run;
import hearsay.run.Scene;
import hearsay.run.Script;
import java.util.ArrayList;
import java.util.List;

/// Remembers the curves of the scenes that were shown, so that they outlast *Start over*.
///
/// Scenes share their curves within a *series*: one lesson, one recording, or consecutive scenes of
/// stories or of the user. Not thread-safe.
final class CurveHistory {

  private static final int MAX_SCENES = 16;

  /// A scene as it was last shown.
  private record Visit(Scene scene, Scene.Kind kind, int series, int nodes, SceneCurves curves) {}

  private final List<Visit> visits = new ArrayList<>();
  private int current = -1;
  private int lastSeries;
  private boolean isSeriesOver;

  /// Makes the next new scene begin a series.
  void endSeries() {
    isSeriesOver = true;
  }

  /// Notes the moment shown, and returns the number of its series.
  ///
  /// @param isLesson whether a lesson is playing, which may have taken over the user's scene
  int follow(Script script, ClusterSnapshot shown, boolean isLesson) {
    var run = script.place().run();
    int index = indexOf(run.scene());
    if (index < 0) {
      add(run, isLesson ? Scene.Kind.LESSON : run.scene().kind());
    } else {
      current = index;
    }
    var visit = visits.get(current);
    visits.set(
        current,
        new Visit(
            visit.scene, visit.kind, visit.series, shown.nodes().size(), visit.curves.at(shown)));
    return visit.series;
  }

  @SuppressWarnings("ReferenceEquality") // Start over begins an equal scene
  private int indexOf(Scene scene) {
    int index = visits.size() - 1;
    while (index >= 0 && visits.get(index).scene != scene) {
      index--;
    }
    return index;
  }

  /// As in the script, a new scene replaces those after the one shown.
  private void add(Run run, Scene.Kind kind) {
    visits.subList(current + 1, visits.size()).clear();
    if (visits.size() == MAX_SCENES) {
      visits.removeFirst();
    }
    boolean continues =
        !visits.isEmpty()
            && !isSeriesOver
            && run.title().isEmpty()
            && visits.getLast().kind == kind;
    int series = continues ? visits.getLast().series : ++lastSeries;
    visits.add(new Visit(run.scene(), kind, series, 0, SceneCurves.titled(run.scene().title())));
    current = visits.size() - 1;
    isSeriesOver = false;
  }

  /// Returns the latest curves up to the moment shown, oldest first. Those of a scene of another
  /// size are left out.
  ///
  /// @param compared what takes the place of the earlier curves in a story's scene
  List<ShownCurve> curves(List<SceneCurves> compared) {
    if (visits.isEmpty()) {
      return List.of();
    }
    var now = visits.get(current);
    var earlier =
        visits.subList(0, current).stream()
            .filter(it -> it.series == now.series && it.nodes == now.nodes)
            .map(Visit::curves);
    return now.curves.latestAfter(now.scene.source() == null ? earlier : compared.stream());
  }
}
