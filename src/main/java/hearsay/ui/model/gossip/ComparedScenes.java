package hearsay.ui.model.gossip;

import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.run.Scene;
import java.util.List;
import java.util.stream.IntStream;

/// Selects the earlier scenes whose curves appear in a scene's chart.
public final class ComparedScenes {
  private ComparedScenes() {}

  /// Returns the latest of the `earlier` scenes that differ from `scene` in exactly one respect:
  /// the rule, the nodes, the topology, the style, the fan-out, stopping, crashes or link faults.
  /// The seed does not count, and nor does a scene that spreads no update in rounds.
  public static List<Scene> of(Scene scene, List<Scene> earlier) {
    var own = respects(scene);
    var all =
        earlier.stream().filter(it -> !own.isEmpty() && differsInOne(own, respects(it))).toList();
    return all.subList(Math.max(0, all.size() - (SceneCurves.MAX_CURVES - 1)), all.size());
  }

  private static boolean differsInOne(List<Object> own, List<Object> other) {
    return !other.isEmpty()
        && IntStream.range(0, own.size()).filter(i -> !own.get(i).equals(other.get(i))).count()
            == 1;
  }

  /// Returns the settings at the scene's first update in rounds, and its faults; empty without one.
  private static List<Object> respects(Scene scene) {
    var setup = scene.setup();
    var steps = steps(scene);
    GossipMode mode = setup.gossipMode();
    Topology topology = setup.topology();
    boolean isUpdated = false;
    for (var step : steps) {
      mode = step instanceof Step.SetGossip it ? it.mode() : mode;
      topology = step instanceof Step.Rewire it ? it.topology() : topology;
      isUpdated |= step instanceof Step it && !it.updates().isEmpty();
      if (isUpdated && mode.hasRounds()) {
        return List.of(
            setup.rule(),
            setup.nodes(),
            topology,
            mode.style(),
            mode.fanout(),
            mode.stopAfter(),
            steps.stream().anyMatch(Step.Crash.class::isInstance),
            steps.stream().anyMatch(ComparedScenes::harmsLinks));
      }
    }
    return List.of();
  }

  private static List<Command> steps(Scene scene) {
    return scene.steps().stream()
        .map(it -> it.command() instanceof Command.StoryStep named ? named.step() : it.command())
        .toList();
  }

  private static boolean harmsLinks(Command step) {
    return step instanceof Step.Cut
        || step instanceof Step.Split
        || step instanceof Step.Isolate
        || step instanceof Step.Lose
        || step instanceof Step.SetFaults;
  }
}
