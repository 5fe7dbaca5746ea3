package hearsay.journal.snapshot;

import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.Lineages;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.OperationSet;
import hearsay.journal.sides.Group;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Lost update detection for the versioned counter.
///
/// An acknowledged operation survives if it is included in a running node's state, in a stopped
/// node's log, or in an external state whose version exceeds that of every running node. It also
/// survives while it is in flight to a node that would adopt it. A lost operation can reappear if a
/// node restarts empty and adopts the state in an old message.
///
/// Equal states can include different operations: two concurrent increments both produce version 1
/// and value 1. Once connected nodes agree on a state, their most common `Lineage` is assigned to
/// all of them, with ties broken by the earliest operation. Each side of a partition is resolved
/// separately, because either side could still win by reaching a higher version. Under manual
/// delivery, equal states may never meet, so only a lineage that all nodes have heard of can win.
public final class LostUpdates {
  private LostUpdates() {}

  /// Recomputes the lost operations. Returns the given `Lineages` instance if nothing has changed.
  public static Lineages recompute(
      Lineages lineages,
      Collection<NodeSnapshot> nodes,
      Collection<InFlightMessage> flights,
      Environment environment,
      List<Group> groups) {
    var agreed = lineages;
    for (var side : sides(nodes, groups, environment)) {
      agreed = agreed(agreed, side, environment.manualSince() != null);
    }
    var held = OperationSet.EMPTY;
    for (var node : nodes) {
      if (node.isRunning() || environment.isRecoverable(node) || isAhead(node, nodes)) {
        held = held.union(agreed.heldBy(node.name()));
      }
    }
    var missing = agreed.acknowledged().minus(held);
    var onlyInFlight = OperationSet.EMPTY;
    if (!missing.isEmpty() && !missing.equals(agreed.lost())) {
      onlyInFlight = missing.intersection(carried(agreed, nodes, flights));
    }
    var lost = missing.minus(onlyInFlight);
    return onlyInFlight.equals(agreed.onlyInFlight()) && lost.equals(agreed.lost())
        ? agreed
        : agreed.withLosses(onlyInFlight, lost);
  }

  private static Collection<List<NodeSnapshot>> sides(
      Collection<NodeSnapshot> nodes, List<Group> groups, Environment environment) {
    var sideOf = new HashMap<String, Integer>();
    groups.stream()
        .skip(1)
        .forEach(group -> group.members().forEach(name -> sideOf.put(name, group.index())));
    var discovery = environment.discovery();
    if (discovery != null) { // a newcomer has met nobody
      int next = -2;
      for (var newcomer : NodeNames.sorted(discovery.withoutPeers())) {
        sideOf.put(newcomer, next--);
      }
    }
    return nodes.stream()
        .filter(NodeSnapshot::isRunning)
        .collect(Collectors.groupingBy(node -> sideOf.getOrDefault(node.name(), -1)))
        .values();
  }

  private static Lineages agreed(Lineages lineages, List<NodeSnapshot> running, boolean isManual) {
    var state = running.getFirst().state();
    if (!running.stream().allMatch(node -> node.state().equals(state))) {
      return lineages;
    }
    var holders = new LinkedHashMap<OperationSet, Integer>();
    running.forEach(node -> holders.merge(lineages.heldBy(node.name()), 1, Integer::sum));
    if (isManual) {
      running.forEach(node ->
          holders.keySet().removeIf(it -> !lineages.causalPastOf(node.name()).containsAll(it)));
      if (holders.isEmpty()) {
        return lineages;
      }
    }
    int most = Collections.max(holders.values());
    holders.values().removeIf(count -> count < most);
    var winner =
        holders.keySet().stream().reduce((one, other) -> other.precedes(one) ? other : one);
    return lineages.agreed(running.stream().map(NodeSnapshot::name).toList(), winner.orElseThrow());
  }

  /// Whether the node is external and reported a higher version than every running node.
  public static boolean isAhead(NodeSnapshot node, Collection<NodeSnapshot> nodes) {
    return node.isExternal()
        && node.hasKnownValue()
        && nodes.stream()
            .filter(NodeSnapshot::isRunning)
            .allMatch(own -> own.state().version().compareTo(node.state().version()) < 0);
  }

  public static boolean haveDifferentOperations(List<Group> groups, Lineages lineages) {
    return groups.size() > 1
        && groups.stream().map(group -> heldBy(group, lineages)).distinct().count() > 1;
  }

  public static OperationSet heldBy(Group group, Lineages lineages) {
    return group.members().stream()
        .map(lineages::heldBy)
        .reduce(OperationSet.EMPTY, OperationSet::union);
  }

  /// Returns the operations carried by messages in flight whose state the receiver would adopt.
  private static OperationSet carried(
      Lineages lineages, Collection<NodeSnapshot> nodes, Collection<InFlightMessage> flights) {
    var receivers = new HashMap<String, NodeSnapshot>();
    nodes.forEach(node -> receivers.put(node.name(), node));
    var carried = OperationSet.EMPTY;
    for (var flight : flights) {
      var receiver = receivers.get(flight.link().to());
      if (isAdoptable(flight, receiver) || flight.awaitsRestartOf(receiver)) {
        carried = carried.union(lineages.resolve(flight.lineage()).operations());
      }
    }
    return carried;
  }

  static boolean isAdoptable(InFlightMessage flight, @Nullable NodeSnapshot receiver) {
    return receiver != null
        && receiver.isRunning()
        && receiver.state() instanceof VersionedCounter own
        && isAbove(flight.message(), own);
  }

  /// Whether the message carries a versioned counter that would replace `own`.
  public static boolean isAbove(Message message, VersionedCounter own) {
    var state = carried(message);
    return state != null && own.adopts(state);
  }

  public static @Nullable VersionedCounter carried(Message message) {
    return switch (message) {
      case Message.Pull pull -> pull.state();
      case Message.Push push -> push.state();
      case Message.Digest _,
          Message.DigestAck _,
          Message.Request _,
          Message.Delta _,
          Message.State _,
          Message.Prune _,
          Message.Graft _,
          Message.OfRounds _,
          Message.Quorum _,
          Message.Whole _,
          Message.OfOperations _ ->
          null;
    };
  }
}
