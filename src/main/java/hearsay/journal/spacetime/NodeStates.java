package hearsay.journal.spacetime;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.analysis.EventOwner;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Follows what each node shows, for the labels of its events.
final class NodeStates {
  /// A node's state after a journal entry. A trace has no state, but may give a value and a clock.
  record State(
      @Nullable ReplicaState replica,
      @Nullable BigInteger value,
      @Nullable Map<String, Long> clock) {
    static final State UNKNOWN = new State(null, null, null);

    String text() {
      return switch (replica) {
        case null -> value == null ? "?" : NodeNames.number(value);
        case CounterState counter -> NodeNames.number(counter.value());
        case CartState cart -> CartNames.items(cart.view().items());
      };
    }
  }

  private final Map<String, State> states = new HashMap<>();

  NodeStates(ClusterSnapshot base) {
    base.nodes().values().stream()
        .filter(node -> node.isRunning())
        .forEach(node -> set(node.name(), node.state()));
  }

  /// Returns the state of the event's node after the event.
  State accept(JournalEvent event) {
    var node =
        event instanceof JournalEvent.Moved(Step.Send send)
            ? send.node()
            : EventOwner.of(event).orElse("");
    var note = EventGrouping.note(event);
    if (note != null) {
      var value = note.value() == null ? of(node).value() : note.value();
      states.put(node, new State(null, value, note.clock()));
    } else if (event instanceof JournalEvent.NodeStarted started) {
      set(node, started.isLocal() ? started.state() : null);
    } else if (event instanceof JournalEvent.OperationsApplied applied) {
      set(node, applied.after());
    } else if (event instanceof JournalEvent.FrameDelivered delivered) {
      set(node, delivered.after());
    } else if (event instanceof JournalEvent.NodeRemoved) {
      states.remove(node);
    }
    return of(node);
  }

  private State of(String node) {
    return states.getOrDefault(node, State.UNKNOWN);
  }

  private void set(String node, @Nullable ReplicaState state) {
    states.put(node, new State(state, null, null));
  }
}
