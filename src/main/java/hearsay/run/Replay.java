package hearsay.run;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Settling;
import hearsay.story.Press;
import hearsay.story.Story;
import java.util.ArrayList;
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
          planned < taken && fitsStory(run)
              ? entries(run).subList(planned, taken)
              : List.<Story.Entry>of();
      return Optional.of(new Replay(scene, planned, run.slot.said(planned), own));
    }
    if (!fitsStory(run)) {
      return Optional.empty();
    }
    var setup = scene.setup().at(run.before(0).snapshot());
    var steps = Stream.concat(entries(run).stream(), run.unplayed().stream()).toList();
    return Optional.of(new Replay(new Scene(Scene.Kind.USER, setup, steps), taken, 0, List.of()));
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

  /// As in a copied story, a step is concurrent if the gossip before it had not settled.
  private static List<Story.Entry> entries(Run run) {
    var entries = new ArrayList<Story.Entry>();
    var before = ClusterSnapshot.EMPTY;
    for (var taken : run.steps()) {
      before = run.journal().snapshotAt(taken.begin(), before);
      entries.add(
          taken.step() instanceof Step.Intercept(var action, var link, _)
              ? new Story.Entry(new Step.Intercept(action, link, null), true, taken.name())
              : new Story.Entry(taken.step(), !Settling.isSettled(before), taken.name()));
    }
    return entries;
  }

  List<Story.Entry> steps() {
    return Stream.concat(scene.steps().stream().limit(planned), improvised.stream()).toList();
  }

  /// The words stay behind, because they describe what the story's own rule does.
  Replay withRule(Rule rule) {
    return new Replay(
        new Scene(scene.kind(), scene.setup().withRule(rule), scene.steps()),
        planned,
        0,
        improvised);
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
