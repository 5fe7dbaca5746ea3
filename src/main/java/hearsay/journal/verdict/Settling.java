package hearsay.journal.verdict;

import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.SpreadCurve;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Optional;

/// Tells when the consequences of a step are over.
public final class Settling {
  private Settling() {}

  /// Whether no request is waiting and no replica's state will change unless the user acts. In
  /// manual mode, nothing changes without the user, so a request may be waiting.
  public static boolean isSettled(ClusterSnapshot cluster) {
    return cluster.isManual() || (cluster.requests().open().isEmpty() && isQuiet(cluster));
  }

  /// Whether nothing but the timeouts of requests will happen unless the user acts.
  public static boolean awaitsOnlyTimeouts(ClusterSnapshot cluster) {
    return cluster.requests().waiting().stream()
            .allMatch(it -> cluster.withoutQuorum(it.answers() + 1).contains(it.node()))
        && cluster.flights().values().stream()
            .noneMatch(it -> cluster.canArrive(it) && cluster.answersRequest(it))
        && isQuiet(cluster);
  }

  /// Whether the oldest waiting request can no longer get its quorum.
  public static boolean isHopeless(ClusterSnapshot cluster) {
    return cluster.requests().waiting().stream()
        .limit(1)
        .anyMatch(it ->
            cluster.withoutQuorum(it.required()).contains(it.node())
                || (cluster.isManual() && cluster.waiting().isEmpty()));
  }

  private static boolean isQuiet(ClusterSnapshot cluster) {
    var rounds = cluster.rounds();
    if (rounds.isOn()) {
      return !rounds.isOpen() && (rounds.isManual() || rounds.isAtLimit() || isGossipOver(cluster));
    }
    return (cluster.awaitingPeers().isEmpty() || cluster.isDiscoveryDown())
        && cluster.flights().values().stream()
            .filter(flight -> !flight.waits())
            .noneMatch(flight -> cluster.canArrive(flight) && cluster.wouldChangeReceiver(flight))
        && cluster.links().values().stream()
            .filter(LinkSnapshot::isPassable)
            .map(LinkSnapshot::link)
            .noneMatch(link -> canUpdate(cluster, link));
  }

  /// Whether the cluster is settled, and no [PendingTie] is left to watch.
  public static boolean isPlayedOut(ClusterSnapshot cluster) {
    return isSettled(cluster) && !PendingTie.of(cluster).exists();
  }

  /// Whether no further round of gossip is needed: every node with an update has stopped or,
  /// without stopping, no call could change a state. It is false during a round.
  public static boolean isGossipOver(ClusterSnapshot cluster) {
    var rounds = cluster.rounds();
    if (rounds.isOpen()) {
      return false;
    } else if (rounds.mode().stops()) {
      return cluster.nodes().values().stream().noneMatch(rounds::isSpreading);
    }
    return cluster.isAgreed() || !canAnyCallUpdate(cluster);
  }

  /// Returns the curve of the latest update, if rounds have spread it and the gossip is over.
  public static Optional<SpreadCurve> finishedCurve(ClusterSnapshot cluster) {
    return cluster.rounds().curve().filter(it -> it.lastUsefulRound() > 0 && isGossipOver(cluster));
  }

  /// Views ask this of meshes with thousands of links, so the cheapest tests come first.
  private static boolean canAnyCallUpdate(ClusterSnapshot cluster) {
    var states = new HashMap<String, ReplicaState>();
    cluster.running().forEach(node -> states.put(node.name(), node.state()));
    boolean needsRequest = cluster.rounds().mode().style() == GossipStyle.PULL;
    for (var way : cluster.links().values()) {
      var sent = way.isPassable() ? states.get(way.link().from()) : null;
      var known = states.get(way.link().to());
      if (sent != null
          && known != null
          && known.lacks(sent)
          && (!needsRequest
              || cluster
                  .link(way.link().reversed())
                  .filter(LinkSnapshot::isPassable)
                  .isPresent())) {
        return true;
      }
    }
    return false;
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
        .orElseGet(() -> to.get().state().lacks(from.get().state()));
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
