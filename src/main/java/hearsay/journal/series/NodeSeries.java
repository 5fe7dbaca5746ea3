package hearsay.journal.series;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// The per-node values of a [TimeSeries], and the number of distinct replica states over time.
final class NodeSeries {
  /// The maximum number of nodes tracked. At this limit, the oldest stopped node is evicted.
  private static final int MAX_NODES = 1_000;

  private final Map<String, BucketedMetric> values = new LinkedHashMap<>();

  private final BucketedMetric distinctStates = new BucketedMetric(BucketedMetric.Merge.MAX, 0);

  private final Set<String> external = new HashSet<>();

  private boolean isTraced;

  private final Map<String, StateHash> held = new HashMap<>();

  /// The number of running local nodes with each state hash.
  private final Map<StateHash, Integer> holders = new HashMap<>();

  void reset(ClusterSnapshot known, int bucket) {
    clear(bucket);
    isTraced = known.isTraced();
    for (var node : known.nodes().values()) {
      if (node.isExternal() || (node.isTraced() && !node.isDown())) {
        external.add(node.name());
        putValue(
            bucket,
            node.name(),
            node.hasKnownValue() ? node.shownValue().doubleValue() : Double.NaN);
      } else if (node.isRunning()) {
        putState(bucket, node.name(), node.state());
      }
    }
  }

  void clear(int bucket) {
    values.keySet().stream().toList().forEach(node -> stopped(bucket, node));
  }

  void started(int bucket, JournalEvent.NodeStarted started) {
    isTraced |= started.address() == null;
    if (!started.isLocal()) {
      external.add(started.node());
      putValue(bucket, started.node(), Double.NaN);
    } else {
      putState(bucket, started.node(), started.state());
    }
  }

  void changed(int bucket, String node, ReplicaState state) {
    if (held.containsKey(node)) {
      putState(bucket, node, state);
    }
  }

  void traced(int bucket, JournalEvent.OperationsApplied applied) {
    var note = applied.note();
    if (note != null && note.value() != null) {
      putValue(bucket, applied.node(), note.value().doubleValue());
    }
  }

  private void putState(int bucket, String node, ReplicaState state) {
    // Carts have no value to plot: equal sizes would suggest that they agree.
    putValue(
        bucket,
        node,
        switch (state) {
          case CounterState counter -> counter.value().doubleValue();
          case CartState _ -> Double.NaN;
        });
    release(held.put(node, state.hash()));
    holders.merge(state.hash(), 1, Integer::sum);
    distinctStates.put(bucket, holders.size());
  }

  void stopped(int bucket, String node) {
    external.remove(node);
    putValue(bucket, node, Double.NaN);
    release(held.remove(node));
    distinctStates.put(bucket, holders.size());
  }

  void reported(int bucket, String from, Message message) {
    if (external.contains(from)) {
      switch (message) {
        case Message.Digest(var summary) -> putValue(bucket, from, summary.value().doubleValue());
        case Message.DigestAck(var summary) ->
            putValue(bucket, from, summary.value().doubleValue());
        case Message.Push(var state) -> putValue(bucket, from, state.value().doubleValue());
        case Message.Pull(var state) -> putValue(bucket, from, state.value().doubleValue());
        case Message.Request _,
            Message.Delta _,
            Message.State _,
            Message.Prune _,
            Message.Graft _,
            Message.OfRounds _,
            Message.Quorum _,
            Message.Whole _,
            Message.OfOperations _ -> {}
      }
    }
  }

  void halve() {
    values.values().forEach(BucketedMetric::halve);
    distinctStates.halve();
  }

  List<String> names() {
    return NodeNames.sorted(values.keySet());
  }

  IntToDoubleFunction values(String node) {
    var column = values.get(node);
    return column == null ? _ -> Double.NaN : column::at;
  }

  int states(int bucket) {
    return isTraced ? -1 : (int) distinctStates.at(bucket);
  }

  private void putValue(int bucket, String node, double value) {
    var column = values.get(node);
    if (column == null) {
      if (values.size() >= MAX_NODES && !forgetOne()) {
        return;
      }
      column = new BucketedMetric(BucketedMetric.Merge.LAST, Double.NaN);
      values.put(node, column);
    }
    column.put(bucket, value);
  }

  private boolean forgetOne() {
    var gone =
        values.entrySet().stream()
            .filter(entry -> Double.isNaN(entry.getValue().level()))
            .map(Map.Entry::getKey)
            .findFirst();
    gone.ifPresent(values::remove);
    return gone.isPresent();
  }

  private void release(@Nullable StateHash state) {
    if (state != null) {
      holders.computeIfPresent(state, (_, count) -> count == 1 ? null : count - 1);
    }
  }
}
