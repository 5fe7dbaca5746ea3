package hearsay.verify.rule;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Detail;
import hearsay.cluster.Cluster;
import hearsay.cluster.Replay;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.rule.CustomRule;
import hearsay.journal.Bookmark;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Move;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Session;
import hearsay.journal.snapshot.NodeSnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Plays a story on real nodes by manual delivery, one step per call and without pauses. A message
/// goes only to the nodes that the story delivers it to. Not thread-safe.
///
/// To go back, start a new cluster and play fewer steps.
public final class StoryStepper {
  private final Cluster cluster;
  private final Story story;
  private int played;
  private boolean isContinuation;

  /// Creates a player for a cluster that was started with [#settings] and has not been used.
  public StoryStepper(Cluster cluster, Story story) {
    this(cluster, story, 0);
  }

  /// Creates a player for a cluster on which the first `played` steps have been played.
  public StoryStepper(Cluster cluster, Story story, int played) {
    require(cluster.manual().isOn(), "a story needs manual delivery");
    this.cluster = cluster;
    this.story = story;
    this.played = played;
  }

  /// Refuses a story with an update for another data type, or one that sends a whole state under an
  /// operation-based rule. It calls no user's rule.
  public static void check(Story story, Rule rule) throws StoryException {
    var type = rule.type();
    for (int i = 0; i < story.steps().size(); i++) {
      if (story.steps().get(i) instanceof Step.Apply step && !type.accepts(step.operation())) {
        var key = type.isCounter() ? "step.counter" : "step.cart";
        throw new StoryException(key, i + 1, step.toString());
      }
      var next = story.steps().get(i);
      var refusal = new Story(story.steps().subList(0, i)).refusalOfState(next);
      if (rule.isOperationBased() && refusal.isPresent()) {
        throw refusal.get().at(i + 1, next.toString());
      }
    }
  }

  /// Plays the step at `index` of a story that continues a run, in which the earlier steps have
  /// been played. The run may go on afterwards, so a message that the story does not deliver waits
  /// for every neighbour. If no step has a time, updates take theirs from the nodes' clocks.
  ///
  /// @throws StoryException if the step is not possible
  public static void continueWith(Cluster cluster, Story story, int index) throws StoryException {
    var player = new StoryStepper(cluster, story);
    player.isContinuation = true;
    player.played = index;
    player.next();
  }

  /// Returns `base` with manual delivery on a full mesh of the story's nodes. Quorums, logs and
  /// injected bugs are off, because they would change what a step means.
  public static ClusterSettings settings(ClusterSettings base, Story story) {
    return base.withBug(InjectedBug.NONE)
        .withLog(false)
        .withConsistency(Consistency.EVENTUAL)
        .withTopology(Topology.MESH)
        .withNodes(story.nodes())
        .withManual(true);
  }

  /// Plays a story on a cluster of its own, and returns a recording with a bookmark after each
  /// step.
  public static Session record(Rule rule, Story story, long hopNanos)
      throws IOException, StoryException {
    return record(new ClusterSettings(1, rule, Topology.MESH, hopNanos, 1), story);
  }

  /// Records a story on a user's rule. If the rule fails at a step, the recording ends with it.
  public static Session record(CustomRule rule, Story story, long hopNanos)
      throws IOException, StoryException {
    return record(
        new ClusterSettings(1, Rule.PN, Topology.MESH, hopNanos, 1).withRule(rule), story);
  }

  private static Session record(ClusterSettings base, Story story)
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
  public Step next() throws StoryException {
    require(hasNext(), "the story has ended");
    var step = story.steps().get(played);
    var refusal = play(step);
    if (refusal.isPresent()) {
      throw refused(step, refusal.get().text());
    }
    return step;
  }

  /// Returns the reason if the step's node refuses it.
  private Optional<Detail> play(Step step) throws StoryException {
    played++;
    long position = cluster.journal().end();
    try {
      for (var move : moves(step)) {
        if (move instanceof Move.Stored stored) {
          var refusal = cluster.manual().play(stored);
          if (refusal.isPresent()) {
            return refusal;
          }
        } else {
          Replay.play(cluster, move);
        }
      }
    } catch (IOException | IllegalArgumentException impossible) {
      throw refused(step, String.valueOf(impossible.getMessage()));
    }
    return refusedMerge(position);
  }

  private List<Move> moves(Step step) {
    var node = Step.nodeName(step.node());
    return switch (step) {
      case Step.Apply it -> {
        var name = it.sent().isPresent() ? Step.messageName(it.sent().getAsInt()) : null;
        var to = name == null ? List.<String>of() : receivers(node, it.sent().getAsInt());
        yield List.of(new Move.Update(node, it.operation(), timeMillis(it), name, to));
      }
      case Step.Send(_, int message) ->
          List.of(new Move.Send(node, Step.messageName(message), receivers(node, message)));
      case Step.Deliver(int message, _) -> {
        var name = Step.messageName(message);
        yield laterReceivers(message).contains(node)
            ? List.of(new Move.Duplicate(name, node), new Move.Deliver(name, node))
            : List.of(new Move.Deliver(name, node));
      }
      case Step.Merge(int from, _) -> {
        var name = mergeName();
        yield List.of(
            new Move.Send(Step.nodeName(from), name, List.of(node)), new Move.Deliver(name, node));
      }
      case Step.Restart _ -> List.of(new Move.Crash(node), new Move.Restart(node));
    };
  }

  private long timeMillis(Step.Apply update) {
    if (!isContinuation
        || story.steps().stream()
            .anyMatch(step -> step instanceof Step.Apply it && it.timeMillis().isPresent())) {
      return update.timeMillisAt(played);
    }
    var node = cluster.journal().latest().node(Step.nodeName(update.node()));
    return cluster.nextClockMillis() + node.map(NodeSnapshot::clockOffsetMillis).orElse(0L);
  }

  private List<String> receivers(String sender, int message) {
    var named = laterReceivers(message);
    return isContinuation && named.isEmpty() ? cluster.manual().neighbours(sender) : named;
  }

  private List<String> laterReceivers(int message) {
    return story.steps().stream()
        .skip(played)
        .filter(step -> step instanceof Step.Deliver it && it.message() == message)
        .map(step -> Step.nodeName(step.node()))
        .distinct()
        .toList();
  }

  /// The message of `n1>n2` gets a number above those of the story's and the run's messages.
  private String mergeName() {
    int highest = story.steps().stream().mapToInt(step -> step.sent().orElse(0)).max().orElse(0);
    return Step.messageName((int) Math.max(highest + 1, cluster.manual().nextMessageNumber()));
  }

  /// A versioned counter refuses an older state as part of its rule, which is no failure.
  private Optional<Detail> refusedMerge(long position) {
    var journal = cluster.journal();
    for (var entry : journal.read(position, (int) (journal.end() - position))) {
      if (entry.event() instanceof JournalEvent.FrameDelivered frame
          && frame.reception() == Reception.REFUSED
          && cluster.settings().rule().type().isReplicatedWhole()) {
        return Optional.of(frame.reason());
      }
    }
    return Optional.empty();
  }

  private StoryException refused(Step step, String reason) {
    return new StoryException("live.refused", played, step.toString(), reason);
  }
}
