package hearsay.run;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Step;
import hearsay.journal.steps.ExplicitPauses;
import hearsay.story.ClickTiming;
import hearsay.story.Press;
import hearsay.story.Story;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A moment of a scene, as the steps that lead to it. It needs no journal.
///
/// @param planned how many of the scene's steps come first
/// @param said how many presses of words follow them
/// @param improvised the user's steps that follow them
record Replay(Scene scene, int planned, int said, List<Story.Entry> improvised) {
  Replay {
    improvised = List.copyOf(improvised);
  }

  static Replay startOf(Scene scene) {
    return new Replay(scene, 0, 0, List.of());
  }

  static Replay upTo(Scene scene, Press press) {
    return new Replay(scene, press.taken(), press.said(), List.of());
  }

  /// Returns the moment after `taken` steps of a run. Outside a story, the steps of the run become
  /// the plan, and the result is empty if no story could hold them.
  static Optional<Replay> of(Run run, int taken) {
    var scene = run.scene();
    if (scene.isStory()) {
      int planned = Math.min(taken, run.planned());
      var own =
          planned < taken && fitsStory(run) ? entries(run, planned, taken) : List.<Story.Entry>of();
      return Optional.of(new Replay(scene, planned, run.said(planned), own));
    }
    if (!fitsStory(run)) {
      return Optional.empty();
    }
    var setup = scene.setup().at(run.before(0).snapshot());
    var steps =
        Stream.concat(entries(run, 0, run.taken()).stream(), run.unplayed().stream()).toList();
    int shown = entries(run, 0, Math.min(taken, run.taken())).size();
    return Optional.of(new Replay(new Scene(Scene.Kind.USER, setup, steps), shown, 0, List.of()));
  }

  private static boolean fitsStory(Run run) {
    var journal = run.journal();
    var end = journal.latest();
    return journal.begin() == 0
        && journal.end() > 0
        && !journal.isFork()
        && !end.isTraced()
        && !end.hasSeenExternal()
        && run.scene().setup().at(end).rule() == end.rule()
        && run.steps().size() <= Story.MAX_STEPS
        && (end.rounds().isOn()
            ? Math.max(end.nodes().size(), removedNodes(run)) <= Story.MAX_NODES_IN_ROUNDS
            : end.nodes().size() + removedNodes(run) <= Story.MAX_NODES);
  }

  private static int removedNodes(Run run) {
    return run.steps().stream()
        .mapToInt(it -> it.step() instanceof Step.Leave(var nodes) ? nodes.size() : 0)
        .sum();
  }

  /// Returns a range of a run's steps, with the pauses and the concurrency of a copied story.
  private static List<Story.Entry> entries(Run run, int from, int to) {
    boolean isPaused =
        Story.isPausedAfter(run.scene().steps().subList(0, Math.min(from, run.planned())));
    var steps =
        ExplicitPauses.among(
            run.steps().subList(from, to), isPaused, run.journal(), run.before(to).position());
    return ClickTiming.of(steps, isPaused, run.journal());
  }

  /// The [#steps], and any planned ones that follow them.
  List<Story.Entry> stepsAndRest() {
    return improvised.isEmpty() ? scene.steps() : steps();
  }

  List<Story.Entry> steps() {
    return Stream.concat(scene.steps().stream().limit(planned), improvised.stream()).toList();
  }

  /// Returns this moment in a scene of the user's own with another setup. The words stay behind,
  /// because they describe what happens with the story's setup.
  ///
  /// @param keepsRest whether the scene's later steps come along
  Replay variation(ClusterSettings setup, boolean keepsRest) {
    var all = keepsRest ? stepsAndRest() : steps();
    return new Replay(new Scene(Scene.Kind.USER, setup, all), steps().size(), 0, List.of());
  }

  /// Prepares a comparison of the setups `own` and `other`. A setting in which they differ keeps
  /// its value from the start, because a step that changed it would make both sides the same.
  Replay comparing(ClusterSettings own, ClusterSettings other) {
    var replay = this;
    if (own.topology() != other.topology()) {
      replay =
          with(
              scene.setup().withTopology(own.topology()),
              it -> !(it.command() instanceof Step.Rewire));
    }
    if (!own.gossipMode().equals(other.gossipMode())) {
      replay =
          replay.with(
              replay
                  .scene
                  .setup()
                  .withConsistency(own.consistency())
                  .withGossipMode(own.gossipMode()),
              it ->
                  !(it.command() instanceof Step.SetGossip
                      || it.command() instanceof Step.SetConsistency));
    }
    if (!own.consistency().equals(other.consistency()) || !other.supportsQuorums()) {
      replay =
          replay.with(
              replay.scene.setup().withConsistency(own.consistency()),
              it -> !(it.command() instanceof Step.SetConsistency));
    }
    return replay;
  }

  private Replay with(ClusterSettings setup, Predicate<Story.Entry> isKept) {
    var other = scene.withSetup(setup).keeping(index -> isKept.test(scene.steps().get(index)));
    int taken = (int) scene.steps().stream().limit(planned).filter(isKept).count();
    return new Replay(
        other,
        taken,
        wordsShown() - other.wordsBefore(taken),
        improvised.stream().filter(isKept).toList());
  }

  private int wordsShown() {
    return scene.wordsBefore(planned) + said;
  }

  /// Undoes [#comparing]: returns the first moment of the `original` scene that has the same steps
  /// and words behind it.
  Replay in(Scene original) {
    int reached = 0;
    for (var step : scene.steps().subList(0, planned)) {
      reached += original.steps().subList(reached, original.steps().size()).indexOf(step) + 1;
    }
    int taken = reached;
    var presses = original.presses();
    var press =
        presses.stream()
            .filter(it -> it.taken() >= taken)
            .filter(it -> original.wordsBefore(it.taken()) + it.said() >= wordsShown())
            .findFirst()
            .orElse(presses.getLast());
    return new Replay(original, press.taken(), press.said(), improvised);
  }
}
