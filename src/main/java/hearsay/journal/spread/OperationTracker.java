package hearsay.journal.spread;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LostUpdates;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Determines which states and messages include a given operation.
sealed interface OperationTracker {
  /// Processes an event that occurred after the tracked operation. A tracker that can tell from a
  /// state or a message alone needs no history.
  default void accept(JournalEvent event) {}

  boolean isCarried(JournalEvent.FrameSent sent);

  /// Whether the receiver's state includes the tracked operation after the delivery. Only the
  /// answers up to a node's first true one are reliable.
  boolean isHeldAfter(JournalEvent.FrameDelivered delivered);

  /// Chooses a tracker for an operation. `then` is the snapshot just before or after the operation.
  static OperationTracker of(JournalEvent.OperationsApplied applied, ClusterSnapshot then) {
    var others = then.nodes().values().stream().filter(node -> !node.name().equals(applied.node()));
    return switch (applied.after()) {
      case PnCounter _ when applied.broadcast() != null -> new ByIdentity(applied.broadcast());
      case PnCounter _ -> {
        var entry = new ByTotals(PnOperations.totals(applied));
        var bug = then.environment().bug();
        var isRenumbered =
            (bug == InjectedBug.AMNESIA || bug == InjectedBug.EARLY_ACK)
                && others.anyMatch(node -> entry.isHeldBy(node.state()));
        yield isRenumbered || bug.affectsMerge()
            ? new ByPath(applied.node(), entry, bug.affectsMerge())
            : entry;
      }
      case WholeState _ -> new ByTotals(PnOperations.totals(applied));
      case VersionedCounter after ->
          new ByLineage(
              applied.node(),
              after,
              others.filter(NodeSnapshot::isExternal).map(NodeSnapshot::name).toList());
    };
  }

  /// A tracker that identifies an operation by the totals it produced in a PN-counter or a history.
  record ByTotals(PnCounter totals) implements OperationTracker {

    @Override
    public boolean isCarried(JournalEvent.FrameSent sent) {
      return PnOperations.carried(sent.message()).covers(totals);
    }

    @Override
    public boolean isHeldAfter(JournalEvent.FrameDelivered delivered) {
      return isHeldBy(delivered.after());
    }

    boolean isHeldBy(ReplicaState state) {
      return state.history().covers(totals);
    }
  }

  /// A tracker for the operation-based counter, whose messages name their operations.
  record ByIdentity(StampedOperation operation) implements OperationTracker {

    @Override
    public boolean isCarried(JournalEvent.FrameSent sent) {
      return sent.message().operations().stream().anyMatch(operation::isSameAs);
    }

    @Override
    public boolean isHeldAfter(JournalEvent.FrameDelivered delivered) {
      return delivered.handlings().stream()
          .anyMatch(it -> it.isApplied() && it.operation().isSameAs(operation));
    }
  }

  /// A tracker that follows an operation from message to message. This tracker is needed when an
  /// injected bug repeats, inflates or drops PN-counter totals.
  final class ByPath implements OperationTracker {
    private final ByTotals entry;
    private final Set<String> holding = new HashSet<>();
    private final Set<FrameKey> carrying = new HashSet<>();

    /// Whether the injected bug makes a merge apply even the totals that the receiver already had.
    private final boolean isTakenWhole;

    ByPath(String origin, ByTotals entry, boolean isTakenWhole) {
      this.isTakenWhole = isTakenWhole;
      this.entry = entry;
      holding.add(origin);
    }

    @Override
    public void accept(JournalEvent event) {
      if (event instanceof JournalEvent.FrameSent sent
          && holding.contains(sent.link().from())
          && entry.isCarried(sent)) {
        carrying.add(sent.frame());
      } else if (event instanceof JournalEvent.FrameDelivered delivered
          && carrying.contains(delivered.frame().original())
          && (isTakenWhole
              ? delivered.reception() == Reception.CHANGED
              : !entry.isHeldBy(delivered.before()))
          && entry.isHeldAfter(delivered)) {
        holding.add(delivered.link().to());
      } else if (event instanceof JournalEvent.NodeStarted started
          && !entry.isHeldBy(started.state())) {
        holding.remove(started.node());
      }
    }

    @Override
    public boolean isCarried(JournalEvent.FrameSent sent) {
      return carrying.contains(sent.frame());
    }

    @Override
    public boolean isHeldAfter(JournalEvent.FrameDelivered delivered) {
      return holding.contains(delivered.link().to());
    }
  }

  /// A versioned-counter tracker that records how each state was derived.
  ///
  /// Versions only increase, so a node never has the same state twice unless a restart erases its
  /// state. An external node is assumed to have adopted a received state once it sends an equal
  /// state.
  final class ByLineage implements OperationTracker {
    private final Map<String, Set<ReplicaState>> holding = new HashMap<>();

    private final Set<FrameKey> carrying = new HashSet<>();
    private final Set<String> external;

    ByLineage(String origin, VersionedCounter state, List<String> external) {
      this.external = new HashSet<>(external);
      add(origin, state);
    }

    @Override
    public void accept(JournalEvent event) {
      switch (event) {
        case JournalEvent.NodeStarted started -> started(started);
        case JournalEvent.OperationsApplied applied when holds(applied.node(), applied.before()) ->
            add(applied.node(), applied.after());
        case JournalEvent.FrameSent sent -> sent(sent);
        case JournalEvent.FrameDelivered delivered
            when delivered.reception() == Reception.CHANGED
                && carrying.contains(delivered.frame().original()) ->
            add(delivered.link().to(), delivered.after());
        case JournalEvent.ClusterEvent _,
            JournalEvent.NodeEvent _,
            JournalEvent.OperationEvent _,
            JournalEvent.FrameEvent _,
            JournalEvent.LinkEvent _,
            JournalEvent.GossipEvent _,
            JournalEvent.DiscoveryEvent _ -> {}
      }
    }

    private void started(JournalEvent.NodeStarted started) {
      if (started.isExternal()) {
        external.add(started.node());
      } else if (started.state().version().signum() == 0) {
        holding.remove(started.node());
      }
    }

    private void sent(JournalEvent.FrameSent sent) {
      var state = LostUpdates.carried(sent.message());
      if (state == null || !holds(sent.link().from(), state)) {
        return;
      }
      carrying.add(sent.frame());
      if (external.contains(sent.link().to())) {
        add(sent.link().to(), state);
      }
    }

    @Override
    public boolean isCarried(JournalEvent.FrameSent sent) {
      return carrying.contains(sent.frame());
    }

    @Override
    public boolean isHeldAfter(JournalEvent.FrameDelivered delivered) {
      return holds(delivered.link().to(), delivered.after());
    }

    private boolean holds(String node, ReplicaState state) {
      return holding.getOrDefault(node, Set.of()).contains(state);
    }

    private void add(String node, ReplicaState state) {
      holding.computeIfAbsent(node, _ -> new HashSet<>()).add(state);
    }
  }
}
