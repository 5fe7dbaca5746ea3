package hearsay.ui.model.gossip;

import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.run.Run;
import hearsay.run.Scene;
import hearsay.run.Script;
import hearsay.ui.model.command.LinkCommands;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.settings.PaneChoice;
import hearsay.ui.model.setup.Comparison;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the Gossip panel shows, and when it opens by itself. Application thread only.
public final class GossipViewModel {
  private final PaneChoice panes;
  private final Comparison comparison;
  private final ShownPresentation presentation;
  private final LinkCommands links;
  private final SimulatedMeans means;
  private final EarlierCurves earlier;
  private final CurveHistory history = new CurveHistory();
  private ClusterSnapshot shown = ClusterSnapshot.EMPTY;
  private @Nullable Scene scene;

  /// The scenes of the story's text, which an edit may change while `scene` stays.
  private List<Scene> written = List.of();

  private int series;
  private boolean hadRounds;
  private boolean wasCrowded;
  private boolean isWaiting;

  /// @param executor runs the simulations and the earlier scenes
  public GossipViewModel(
      PaneChoice panes,
      Comparison comparison,
      ShownPresentation presentation,
      LinkCommands links,
      Executor executor) {
    this.panes = panes;
    this.comparison = comparison;
    this.presentation = presentation;
    this.links = links;
    means = new SimulatedMeans(executor);
    earlier = new EarlierCurves(executor);
  }

  /// Leaves the curves so far behind when the next scene begins.
  public void endSeries() {
    history.endSeries();
  }

  /// Opens the panel when rounds begin, and closes it for a lesson, a story's scene or a recording
  /// without any.
  public void onFrame(Script script, ClusterSnapshot snapshot) {
    var run = script.place().run();
    boolean entersScene = !run.scene().equals(scene);
    boolean entersStoryScene = entersScene && run.scene().isStory();
    if (entersScene || !script.story().scenes().equals(written)) {
      written = script.story().scenes();
      earlier.enter(script.story(), run.scene());
    }
    scene = run.scene();
    shown = snapshot;
    isWaiting = earlier.isPlaying();
    int before = series;
    series = history.follow(script, snapshot, presentation.get().lesson().isPresent());
    boolean hasRounds = snapshot.rounds().isOn() || hasRoundsLater(run);
    // A lesson and two clusters leave no room for the panel.
    boolean isCrowded =
        presentation.get().lesson().isPresent() && comparison.snapshot().isPresent();
    if (series != before
        || (hasRounds && !hadRounds)
        || (entersStoryScene && !hasRounds)
        || isCrowded != wasCrowded) {
      panes.gossipProperty().set(hasRounds && !isCrowded);
    }
    hadRounds = hasRounds;
    wasCrowded = isCrowded;
  }

  private static boolean hasRoundsLater(Run run) {
    return (run.title().isPresent() && run.journal().latest().rounds().round() > 0)
        || run.scene().steps().stream()
            .anyMatch(it -> it.command() instanceof Step.SetGossip(var mode) && mode.hasRounds());
  }

  /// Returns the curves to draw, oldest first. In a comparison, they are the latest of each side.
  public List<ShownCurve> curves() {
    if (!shown.rounds().isOn() || presentation.hides(Concealed.TRAFFIC)) {
      return List.of();
    }
    return comparison
        .snapshot()
        .map(this::curvesBeside)
        .orElseGet(() -> history.curves(earlier.ready()));
  }

  private List<ShownCurve> curvesBeside(ClusterSnapshot other) {
    boolean isRace = !shown.rounds().mode().equals(other.rounds().mode());
    return Stream.concat(
            latest(shown.rounds(), isRace ? "" : comparison.mainTitle()),
            latest(other.rounds(), isRace ? "" : comparison.otherTitle()))
        .toList();
  }

  private static Stream<ShownCurve> latest(GossipRounds rounds, String side) {
    return rounds.curve().map(it -> ShownCurve.of(it, rounds.mode()).onSide(side)).stream();
  }

  /// Returns the simulated means once they are ready, if they apply to the cluster shown. A lesson
  /// gets none, because they would answer its later questions, and nor does a story before its last
  /// question.
  public Optional<SimulatedMeans.Result> means() {
    if (!shown.rounds().isOn()
        || presentation.get().lesson().isPresent()
        || presentation.hides(Concealed.STATUS)
        || presentation.hides(Concealed.PREDICTIONS)
        || !isHealthyMesh()) {
      return Optional.empty();
    }
    var result = means.poll(shown.nodes().size(), shown.rounds().mode());
    isWaiting |= result.isEmpty();
    return result;
  }

  /// Whether this frame lacks [#means] or [#curves] that a later frame will have.
  public boolean isWaiting() {
    return isWaiting;
  }

  private boolean isHealthyMesh() {
    return shown.nodes().size() > 1
        && shown.topology().equals(Topology.MESH.text())
        && shown.nodes().values().stream().allMatch(NodeSnapshot::isRunning)
        && !links.somethingToHealProperty().get();
  }
}
