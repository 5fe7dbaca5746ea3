package hearsay.verify.simulation;

import hearsay.engine.crdt.Operation;
import hearsay.engine.node.NodeObservation;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.ObservedEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Records a simulation in the same journal format as a real cluster, so that the application can
/// replay it. Events are built lazily, because most runs are not recorded.
final class Recorder {
  private final EventQueue eventQueue;
  private final boolean isOn;
  private final Function<PeerAddress, String> names;
  private final List<JournalEntry> entries = new ArrayList<>();
  private Consistency consistency = Consistency.EVENTUAL;

  Recorder(EventQueue eventQueue, boolean isOn, Function<PeerAddress, String> names) {
    this.eventQueue = eventQueue;
    this.isOn = isOn;
    this.names = names;
  }

  List<JournalEntry> entries() {
    return List.copyOf(entries);
  }

  void add(Supplier<JournalEvent> event) {
    if (isOn) {
      long nowNanos = eventQueue.nowNanos();
      // A simulation has no date, so wall time starts at zero, as in an imported trace.
      long wallMillis = nowNanos / 1_000_000;
      entries.add(new JournalEntry(entries.size(), nowNanos, wallMillis, event.get()));
    }
  }

  void changeConsistency(UnaryOperator<Consistency> change) {
    var changed = change.apply(consistency);
    if (!changed.equals(consistency)) {
      consistency = changed;
      add(() -> new JournalEvent.ConsistencyChanged(changed));
    }
  }

  void clicked(String node, long increments, long decrements) {
    int batch = entries.size();
    if (increments > 0) {
      add(() -> new JournalEvent.OperationClicked(node, Operation.of(increments), batch));
    }
    if (decrements > 0) {
      add(() -> new JournalEvent.OperationClicked(node, Operation.of(-decrements), batch));
    }
  }

  /// Records a node's observation in the journal.
  ///
  /// @param cause the message that the node is handling, or null if it is handling another kind of
  ///   event
  /// @param aheadNanos how far the node's clock is ahead of cluster time
  void observation(
      String node, @Nullable VirtualFrame cause, NodeObservation observation, long aheadNanos) {
    if (!isOn) {
      return;
    }
    var event =
        cause != null && observation instanceof NodeObservation.FrameHandled handled
            ? ObservedEvents.delivery(cause.key(), cause.link(), handled)
            : ObservedEvents.of(node, observation, names, aheadNanos);
    if (event != null) {
      add(() -> event);
    }
  }
}
