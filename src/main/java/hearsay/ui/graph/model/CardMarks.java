package hearsay.ui.graph.model;

import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Lag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/// The input that decides which entries the cards emphasise.
///
/// @param earlierStates for each node that has just changed, its state before the change
/// @param pointedAt the nodes whose entries a lesson points at
/// @param isStateHidden whether cards omit the state, whose form reveals the counter type
/// @param clockMillis the time on a correct clock; empty if cards show no running clock
/// @param lag the nodes to show as behind; [Lag#NONE] also hides fills, roles and rounds
/// @param heard see [HeardRounds#at]
/// @param replays see [#withReplays]
public record CardMarks(
    Map<String, ReplicaState> earlierStates,
    Set<String> pointedAt,
    boolean isStateHidden,
    OptionalLong clockMillis,
    Lag lag,
    Map<String, Integer> heard,
    Map<String, List<ReplicaState>> replays) {
  public static final CardMarks NONE = new CardMarks(Map.of(), Set.of(), false);
  public static final CardMarks STATE_HIDDEN = new CardMarks(Map.of(), Set.of(), true);

  /// How long a change stays highlighted while the cluster runs, in real time.
  public static final long HIGHLIGHT_NANOS = 2_000_000_000L;

  /// The number of journal entries searched. In a busier cluster, highlights end sooner.
  private static final int MAX_SEARCHED = 512;

  public CardMarks(
      Map<String, ReplicaState> earlierStates, Set<String> pointedAt, boolean isStateHidden) {
    this(
        earlierStates,
        pointedAt,
        isStateHidden,
        OptionalLong.empty(),
        Lag.NONE,
        Map.of(),
        Map.of());
  }

  /// Whether cards show how far updates have spread, which a lesson may hide.
  boolean showsSpread() {
    return !lag.snapshot().nodes().isEmpty();
  }

  public CardMarks withClock(long millis) {
    return new CardMarks(
        earlierStates, pointedAt, isStateHidden, OptionalLong.of(millis), lag, heard, replays);
  }

  public CardMarks withLag(Lag shown) {
    return new CardMarks(
        earlierStates, pointedAt, isStateHidden, clockMillis, shown, heard, replays);
  }

  public CardMarks withHeard(Map<String, Integer> shown) {
    return new CardMarks(earlierStates, pointedAt, isStateHidden, clockMillis, lag, shown, replays);
  }

  /// Returns marks with which a node that is replaying its log shows the state reached so far.
  ///
  /// @param replayed for each opened node, the states that its replay has passed, if it has one
  public CardMarks withReplays(Map<String, List<ReplicaState>> replayed) {
    var earlier = new HashMap<>(earlierStates);
    replayed.forEach((node, states) -> {
      if (!states.isEmpty()) {
        earlier.put(node, states.get(Math.max(0, states.size() - 2)));
      }
    });
    return new CardMarks(earlier, pointedAt, isStateHidden, clockMillis, lag, heard, replayed);
  }

  public boolean isOpened(String node) {
    return replays.containsKey(node);
  }

  boolean isReplaying(String node) {
    return !replays.getOrDefault(node, List.of()).isEmpty();
  }

  /// Returns the node with the state that its card shows.
  NodeSnapshot shown(NodeSnapshot node) {
    var states = replays.getOrDefault(node.name(), List.of());
    return states.isEmpty() ? node : node.withState(states.getLast());
  }

  OptionalInt heardRound(String node) {
    var round = showsSpread() ? heard.get(node) : null;
    return round == null ? OptionalInt.empty() : OptionalInt.of(round);
  }

  /// Reads the recent changes from the journal, so that history and exports match the live view.
  /// Changes age in cluster time, so they stay highlighted during a pause.
  public static CardMarks of(
      Journal journal, ClusterSnapshot snapshot, long clusterNanos, Set<String> pointedAt) {
    var earlier = new HashMap<String, ReplicaState>();
    if (snapshot.nodes().size() <= Replicas.MAX_BAR_NODES) {
      var sinceNanos = clusterNanos - (long) (HIGHLIGHT_NANOS * snapshot.clockRate());
      JournalPages.forward(journal, snapshot.position() - MAX_SEARCHED, snapshot.position())
          .filter(entry -> entry.atNanos() >= sinceNanos)
          .forEach(entry -> collect(entry, earlier));
    }
    return new CardMarks(earlier, pointedAt, false);
  }

  private static void collect(JournalEntry entry, Map<String, ReplicaState> earlier) {
    if (entry.event() instanceof JournalEvent.OperationsApplied update) {
      earlier.putIfAbsent(update.node(), update.before());
    } else if (entry.event() instanceof JournalEvent.FrameDelivered delivery
        && !delivery.before().equals(delivery.after())) {
      earlier.putIfAbsent(delivery.link().to(), delivery.before());
    } else if (entry.event() instanceof JournalEvent.NodeStarted start) {
      earlier.remove(start.node());
    }
  }
}
