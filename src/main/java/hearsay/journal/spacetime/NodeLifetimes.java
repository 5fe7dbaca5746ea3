package hearsay.journal.spacetime;

import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The intervals during which each node was running, crashed or present as an external node.
public final class NodeLifetimes {
  /// The maximum number of intervals per node; the oldest are dropped.
  private static final int MAX_INTERVALS = 1_000;

  private final TreeMap<String, List<Interval>> intervals = new TreeMap<>(NodeNames.ORDER);

  /// The names that external nodes reported for themselves. The diagram still needs a node's name
  /// after the node has left and disappeared from snapshots.
  private final Map<String, String> reportedNames = new HashMap<>();

  NodeLifetimes(ClusterSnapshot base) {
    for (var node : base.nodes().values()) {
      var kind =
          switch (node.lifecycle()) {
            case RUNNING, TRACED -> Interval.Kind.RUNNING;
            case CRASHED, FAILED -> Interval.Kind.CRASHED;
            case FOREIGN -> Interval.Kind.EXTERNAL;
          };
      begin(node.name(), kind, base.position(), base.atNanos());
    }
  }

  /// Whether the node is external or unknown.
  public boolean isExternal(String node) {
    var all = intervals.get(node);
    return all == null || all.getLast().kind() == Interval.Kind.EXTERNAL;
  }

  /// Returns all past and present nodes in natural order (n2 before n10).
  public List<String> nodes() {
    return List.copyOf(intervals.keySet());
  }

  void recordName(String node, Message message) {
    if (message instanceof Message.Digest(var summary)) {
      recordName(node, summary);
    } else if (message instanceof Message.DigestAck(var summary)) {
      recordName(node, summary);
    }
  }

  private void recordName(String node, StateDigest summary) {
    if (isExternal(node) && intervals.containsKey(node)) {
      reportedNames.put(node, summary.actor().name());
    }
  }

  /// Returns the node's display name, even if the node is absent from the snapshot.
  String title(String node, ClusterSnapshot moment) {
    var name = reportedNames.get(node);
    return name == null || intervals.containsKey(name) || moment.nodes().containsKey(node)
        ? moment.displayName(node)
        : name;
  }

  public int size() {
    return intervals.size();
  }

  public List<Interval> of(String node) {
    return intervals.getOrDefault(node, List.of());
  }

  void accept(JournalEntry entry) {
    switch (entry.event()) {
      case JournalEvent.NodeStarted event ->
          begin(
              event.node(),
              event.isExternal() ? Interval.Kind.EXTERNAL : Interval.Kind.RUNNING,
              entry.position(),
              entry.atNanos());
      case JournalEvent.NodeCrashed event ->
          begin(event.node(), Interval.Kind.CRASHED, entry.position(), entry.atNanos());
      case JournalEvent.NodeFailed event ->
          begin(event.node(), Interval.Kind.CRASHED, entry.position(), entry.atNanos());
      case JournalEvent.NodeRemoved event -> end(event.node(), entry.position(), entry.atNanos());
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {}
    }
  }

  void begin(String node, Interval.Kind kind, long position, long nanos) {
    end(node, position, nanos);
    var all = intervals.computeIfAbsent(node, any -> new ArrayList<>());
    if (all.size() >= MAX_INTERVALS) {
      all.removeFirst();
    }
    all.add(Interval.open(kind, position, nanos, PartitionSummary.NONE));
  }

  void end(String node, long position, long nanos) {
    var all = intervals.get(node);
    if (all != null && all.getLast().isOpen()) {
      all.set(all.size() - 1, all.getLast().until(position, nanos));
    }
  }

  /// Discards the intervals that ended before `position`, then the nodes that have no intervals
  /// left.
  void forgetBefore(long position) {
    intervals.values().forEach(all -> all.removeIf(life -> life.toPosition() < position));
    intervals.values().removeIf(List::isEmpty);
    reportedNames.keySet().retainAll(intervals.keySet());
  }
}
