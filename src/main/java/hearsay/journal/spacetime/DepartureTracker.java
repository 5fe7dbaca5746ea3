package hearsay.journal.spacetime;

import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;

/// Detects when an external node leaves the cluster, so that the diagram can leave a gap in the
/// node's line. The journal has no departure event, so a departure is inferred when the node's last
/// socket closes.
final class DepartureTracker {
  /// The minimum time between departure checks. Each check has to compute a cluster snapshot.
  private static final long CHECK_INTERVAL_MILLIS = 250;

  private final NodeLifetimes lifetimes;
  private final LongFunction<ClusterSnapshot> snapshotAt;
  private final Map<String, Connections> connections = new HashMap<>();

  private static final class Connections {
    final Set<Long> sockets = new HashSet<>();

    boolean isGone;
    long nextCheckMillis = Long.MIN_VALUE;
  }

  DepartureTracker(NodeLifetimes lifetimes, LongFunction<ClusterSnapshot> snapshotAt) {
    this.lifetimes = lifetimes;
    this.snapshotAt = snapshotAt;
  }

  /// Processes a journal entry and returns a diagram marker if an external node has left.
  Optional<NodeMark> accept(JournalEntry entry) {
    if (entry.event() instanceof JournalEvent.SocketOpened(var link, var socket, _, _)) {
      externalEnd(link).ifPresent(node -> opened(node, socket, entry));
    } else if (entry.event() instanceof JournalEvent.LinkFaultsChanged(var link, var faults)
        && faults.isSevered()) {
      externalEnd(link).ifPresent(node -> cut(node, entry));
    } else if (entry.event() instanceof JournalEvent.SocketClosed event) {
      var external = externalEnd(event.link());
      external.filter(_ -> event.isCut()).ifPresent(node -> cut(node, entry));
      return external.flatMap(node -> closed(node, event.connection(), entry));
    } else if (entry.event() instanceof JournalEvent.NodeRemoved(var node)) {
      connections.remove(node);
    }
    return Optional.empty();
  }

  private Optional<String> externalEnd(Link link) {
    var end = lifetimes.isExternal(link.from()) ? link.from() : link.to();
    return Optional.of(end)
        .filter(node -> lifetimes.isExternal(node) && !lifetimes.of(node).isEmpty());
  }

  /// Postpones the departure check, because a node may appear to have left while its links are
  /// being cut.
  private void cut(String node, JournalEntry entry) {
    connections.computeIfAbsent(node, any -> new Connections()).nextCheckMillis =
        entry.wallMillis() + CHECK_INTERVAL_MILLIS;
  }

  private void opened(String node, long socket, JournalEntry entry) {
    var state = connections.computeIfAbsent(node, any -> new Connections());
    state.sockets.add(socket);
    if (state.isGone) {
      state.isGone = false;
      lifetimes.begin(node, Interval.Kind.EXTERNAL, entry.position(), entry.atNanos());
    }
  }

  private Optional<NodeMark> closed(String node, long socket, JournalEntry entry) {
    var state = connections.computeIfAbsent(node, any -> new Connections());
    state.sockets.remove(socket);
    if (state.isGone || !state.sockets.isEmpty() || entry.wallMillis() < state.nextCheckMillis) {
      return Optional.empty();
    }
    var after = snapshotAt.apply(entry.position() + 1);
    state.isGone = after.node(node).filter(after::isGone).isPresent();
    if (!state.isGone) {
      return Optional.empty();
    }
    state.nextCheckMillis = entry.wallMillis() + CHECK_INTERVAL_MILLIS;
    lifetimes.end(node, entry.position(), entry.atNanos());
    return NodeMark.mark(entry, node, NodeMark.Kind.GONE);
  }
}
