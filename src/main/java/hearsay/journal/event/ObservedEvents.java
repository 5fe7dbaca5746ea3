package hearsay.journal.event;

import hearsay.engine.node.NodeObservation;
import hearsay.engine.protocol.PeerAddress;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The journal events for what a node observes, in a real or a simulated cluster.
public final class ObservedEvents {
  private ObservedEvents() {}

  /// Returns the event for an observation, or null if it has none of its own.
  ///
  /// @param aheadNanos how far the node's clock is ahead of cluster time
  public static @Nullable JournalEvent of(
      String node,
      NodeObservation observation,
      Function<PeerAddress, String> names,
      long aheadNanos) {
    return switch (observation) {
      case NodeObservation.FrameHandled _ -> null; // only the network knows the frame's key
      case NodeObservation.PeerRemoved _ -> null; // implied by the topology or removal event
      case NodeObservation.QuorumChanged _ -> null; // the client journals its request
      case NodeObservation.OperationsApplied it ->
          new JournalEvent.OperationsApplied(
              node,
              it.increments(),
              it.decrements(),
              it.before(),
              it.after(),
              null,
              it.update(),
              it.broadcast());
      case NodeObservation.OperationsRefused(long up, long down, var reason, var operation) ->
          new JournalEvent.OperationsRefused(node, up, down, reason, operation);
      case NodeObservation.OperationsInDoubt(long up, long down, var reason) ->
          new JournalEvent.OperationsInDoubt(node, up, down, reason);
      case NodeObservation.PeerChanged(var peer, var state, var reason) ->
          new JournalEvent.PeerChanged(node, names.apply(peer), state, reason);
      case NodeObservation.RoundStarted(var targets, var next) ->
          new JournalEvent.RoundStarted(
              node, targets.stream().map(names).toList(), next - aheadNanos);
      case NodeObservation.RoundRescheduled(var next) ->
          new JournalEvent.RoundRescheduled(node, next - aheadNanos);
      case NodeObservation.TreeChanged(var peer, var actors, var isEager) ->
          new JournalEvent.TreeChanged(node, names.apply(peer), actors, isEager);
      case NodeObservation.RuleFailed(var reason) -> new JournalEvent.RuleFailed(node, reason);
      case NodeObservation.UselessRounds(int count) -> new JournalEvent.UselessRounds(node, count);
      case NodeObservation.StateFilled(var actors) -> new JournalEvent.StateFilled(node, actors);
      case NodeObservation.ActorRenewed(var before, var after, var reason, var moved) ->
          new JournalEvent.ActorRenewed(node, before, after, reason, moved);
    };
  }

  /// Returns the event for a node's handling of the given frame.
  public static JournalEvent delivery(FrameKey frame, Link link, NodeObservation.FrameHandled it) {
    return new JournalEvent.FrameDelivered(
        frame,
        link,
        it.kind(),
        it.reception(),
        it.reason(),
        it.before(),
        it.after(),
        null,
        it.handled());
  }
}
