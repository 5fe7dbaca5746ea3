package hearsay.verify.rule;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Detail;
import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.rule.CustomRule;
import hearsay.journal.Bookmark;
import hearsay.journal.event.Command;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;

/// Plays a story on real nodes by manual delivery, one step per call and without pauses. A message
/// goes only to the nodes that the story delivers it to. Not thread-safe.
///
/// To go back, start a new cluster and play fewer steps.
public final class StoryStepper {
  private final Cluster cluster;
  private final ModelStory story;
  private int played;

  /// Creates a player for a cluster that was started with [#settings] and has not been used.
  public StoryStepper(Cluster cluster, ModelStory story) {
    this(cluster, story, 0);
  }

  /// Creates a player for a cluster on which the first `played` steps have been played.
  public StoryStepper(Cluster cluster, ModelStory story, int played) {
    require(cluster.manual().isOn(), "a story needs manual delivery");
    this.cluster = cluster;
    this.story = story;
    this.played = played;
  }

  /// Refuses a story with an update for another data type, or one that sends a whole state under an
  /// operation-based rule. It calls no user's rule.
  public static void check(ModelStory story, Rule rule) throws StoryException {
    var type = rule.type();
    for (int i = 0; i < story.steps().size(); i++) {
      if (story.steps().get(i) instanceof ModelStep.Apply step && !type.accepts(step.operation())) {
        var key = type.isCounter() ? "step.counter" : "step.cart";
        throw new StoryException(key, i + 1, step.toString());
      }
      var next = story.steps().get(i);
      var refusal = new ModelStory(story.steps().subList(0, i)).refusalOfState(next);
      if (rule.isOperationBased() && refusal.isPresent()) {
        throw refusal.get().at(i + 1, next.toString());
      }
    }
  }

  /// Returns `base` with manual delivery on a full mesh of the story's nodes. Quorums, logs and
  /// injected bugs are off, because they would change what a step means.
  public static ClusterSettings settings(ClusterSettings base, ModelStory story) {
    return base.withBug(InjectedBug.NONE)
        .withLog(false)
        .withConsistency(Consistency.EVENTUAL)
        .withTopology(Topology.MESH)
        .withNodes(story.nodes())
        .withManual(true);
  }

  /// Plays a story on a cluster of its own, and returns a recording with a bookmark after each
  /// step.
  public static Session record(Rule rule, ModelStory story, long hopNanos)
      throws IOException, StoryException {
    return record(new ClusterSettings(1, rule, Topology.MESH, hopNanos, 1), story);
  }

  /// Records a story on a user's rule. If the rule fails at a step, the recording ends with it.
  public static Session record(CustomRule rule, ModelStory story, long hopNanos)
      throws IOException, StoryException {
    return record(
        new ClusterSettings(1, Rule.PN, Topology.MESH, hopNanos, 1).withRule(rule), story);
  }

  private static Session record(ClusterSettings base, ModelStory story)
      throws IOException, StoryException {
    try (var cluster = Cluster.start(settings(base, story))) {
      var player = new StoryStepper(cluster, story);
      var bookmarks = new ArrayList<Bookmark>();
      for (var step : story.steps()) {
        var refusal = player.play(step);
        bookmarks.add(new Bookmark(cluster.journal().end(), step.toString()));
        if (refusal.isPresent() && base.rule().isCustom()) {
          break;
        } else if (refusal.isPresent()) {
          throw player.refused(step, refusal.get().text());
        }
      }
      var journal = cluster.journal().recordedUntil(cluster.journal().end());
      return new Session(journal, bookmarks, Map.of(), System.currentTimeMillis());
    }
  }

  /// Returns the number of steps that have been played, including one that failed.
  public int played() {
    return played;
  }

  public boolean hasNext() {
    return played < story.steps().size();
  }

  /// Plays the next step, and returns it once its effects are in the journal.
  ///
  /// @throws StoryException if a node refuses the step, or if the user has made it impossible, for
  ///   example by dropping its message. The rest of the story should not be played then.
  public ModelStep next() throws StoryException {
    require(hasNext(), "the story has ended");
    var step = story.steps().get(played);
    var refusal = play(step);
    if (refusal.isPresent()) {
      throw refused(step, refusal.get().text());
    }
    return step;
  }

  /// Returns the reason if the step's node refuses it.
  private Optional<Detail> play(ModelStep step) throws StoryException {
    var command = (Command.StoryStep) story.commands(false).get(played++);
    try {
      return StepRunner.perform(cluster, command.step());
    } catch (IOException | IllegalArgumentException impossible) {
      throw refused(step, String.valueOf(impossible.getMessage()));
    }
  }

  private StoryException refused(ModelStep step, String reason) {
    return new StoryException("live.refused", played, step.toString(), reason);
  }
}
