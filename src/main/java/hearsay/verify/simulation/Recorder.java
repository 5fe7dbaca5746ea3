package hearsay.verify.simulation;

import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Operation;
import hearsay.engine.node.NodeObservation;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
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
    if (isOn
        && !(observation instanceof NodeObservation.PeerRemoved)
        && !(observation instanceof NodeObservation.QuorumChanged)) {
      add(() -> event(node, cause, observation, aheadNanos));
    }
  }

  private JournalEvent event(
      String node, @Nullable VirtualFrame cause, NodeObservation observation, long aheadNanos) {
    return switch (observation) {
      case NodeObservation.FrameHandled handled when cause != null ->
          new JournalEvent.FrameDelivered(
              cause.key(),
              cause.link(),
              handled.kind(),
              handled.reception(),
              handled.reason(),
              handled.before(),
              handled.after());
      case NodeObservation.FrameHandled _,
          NodeObservation.PeerRemoved _,
          NodeObservation.QuorumChanged _ ->
          throw new IllegalStateException("no journal event for " + observation);
      case NodeObservation.OperationsApplied(
              var increments,
              var decrements,
              var before,
              var after,
              var update,
              _) ->
          new JournalEvent.OperationsApplied(
              node, increments, decrements, before, after, null, update);
      case NodeObservation.OperationsRefused(
              var increments,
              var decrements,
              var reason,
              var operation) ->
          new JournalEvent.OperationsRefused(node, increments, decrements, reason, operation);
      case NodeObservation.OperationsInDoubt(var increments, var decrements, var reason) ->
          new JournalEvent.OperationsInDoubt(node, increments, decrements, reason);
      case NodeObservation.PeerChanged(var peer, var state, var reason) ->
          new JournalEvent.PeerChanged(node, names.apply(peer), state, reason);
      case NodeObservation.RoundStarted(var targets, var next) ->
          new JournalEvent.RoundStarted(
              node, targets.stream().map(names).toList(), next - aheadNanos);
      case NodeObservation.RoundRescheduled(var next) ->
          new JournalEvent.RoundRescheduled(node, next - aheadNanos);
      case NodeObservation.TreeChanged(var peer, var actors, var isEager) ->
          new JournalEvent.TreeChanged(node, names.apply(peer), actors, isEager);
      case NodeObservation.RuleFailed _ -> throw Feature.SIMULATOR.refused();
      case NodeObservation.UselessRounds(int count) -> new JournalEvent.UselessRounds(node, count);
      case NodeObservation.StateFilled(var actors) -> new JournalEvent.StateFilled(node, actors);
      case NodeObservation.ActorRenewed(var before, var after, var reason, var moved) ->
          new JournalEvent.ActorRenewed(node, before, after, reason, moved);
    };
  }
}
