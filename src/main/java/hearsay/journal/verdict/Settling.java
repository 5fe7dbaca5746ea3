package hearsay.journal.verdict;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.HashSet;

/// Tells when the consequences of a step are over.
public final class Settling {
  private Settling() {}

  /// Whether no request is waiting and no replica's state will change unless the user acts. In
  /// manual mode, nothing changes without the user, so a request may be waiting.
  public static boolean isSettled(ClusterSnapshot cluster) {
    if (cluster.isManual()) {
      return true;
    }
    return cluster.requests().waiting().isEmpty()
        && cluster.flights().values().stream()
            .filter(flight -> !flight.waits())
            .noneMatch(flight -> cluster.canArrive(flight) && cluster.wouldChangeReceiver(flight))
        && cluster.links().values().stream()
            .filter(LinkSnapshot::isPassable)
            .map(LinkSnapshot::link)
            .noneMatch(link -> canUpdate(cluster, link));
  }

  private static boolean canUpdate(ClusterSnapshot cluster, Link link) {
    var from = cluster.node(link.from()).filter(NodeSnapshot::isRunning);
    var to = cluster.node(link.to()).filter(NodeSnapshot::isRunning);
    if (from.isEmpty() || to.isEmpty()) {
      return false;
    }
    return cluster
        .broadcasts()
        .filter(_ -> !cluster.rule().hasAntiEntropy())
        .map(broadcasts -> isExpecting(broadcasts, to.get(), from.get()))
        .orElseGet(() -> changes(from.get().state(), to.get().state()));
  }

  /// Whether a replica in the state `known` would change on receiving the state `sent`.
  public static boolean changes(ReplicaState sent, ReplicaState known) {
    return switch (sent) {
      case PnCounter _, CartState _, CustomCounterState _ ->
          !known.history().covers(sent.history());
      case VersionedCounter other ->
          switch (known) {
            case VersionedCounter own -> own.adopts(other);
            case PnCounter _, CartState _, CustomCounterState _ -> false;
          };
    };
  }

  /// Whether the receiver lacks one of the author's operations that it has not missed for good, and
  /// that the user is not holding.
  private static boolean isExpecting(
      Broadcasts broadcasts, NodeSnapshot receiver, NodeSnapshot author) {
    var past = new HashSet<>(broadcasts.delivered(receiver));
    past.addAll(broadcasts.missed(receiver));
    broadcasts.snapshot().waiting().stream()
        .filter(held -> held.link().to().equals(receiver.name()))
        .forEach(held -> past.addAll(held.message().operations()));
    return broadcasts.delivered(author).stream()
        .anyMatch(it -> it.author().equals(author.actor()) && !past.contains(it));
  }
}
