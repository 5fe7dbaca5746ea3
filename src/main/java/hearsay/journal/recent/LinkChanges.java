package hearsay.journal.recent;

import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Tracks what the latest cut or heal did to the sockets. Only socket events count as evidence: a
/// trace has none, and another engine may keep its sockets open across a cut. Not thread-safe.
public final class LinkChanges {
  public enum Effect {
    CLOSED,
    OPENED,
    /// The links came with a new topology or node, and were cut from the start.
    ADDED_CUT
  }

  /// An effect on at least one directed link. Each direction has its own TCP connection.
  public record Change(Effect effect, List<Link> links) {
    public Change {
      links = List.copyOf(links);
    }
  }

  /// The links whose socket has closed without a cut so far. A cut may be journalled afterwards.
  private final Set<Link> closedEarly = new HashSet<>();

  private final Set<Link> cut = new HashSet<>();
  private final Set<Link> closed = new HashSet<>();
  private final Set<Link> healed = new HashSet<>();
  private final Set<Link> opened = new HashSet<>();

  /// Whether a fault event would belong to the same change, whose events are consecutive.
  private boolean isInChange;

  /// Whether the cluster has yet to get its first topology, whose links are not news.
  private boolean isStarting;

  private boolean isRewiring;
  private boolean isMergeNewer;

  LinkChanges() {}

  void accept(JournalEvent event) {
    switch (event) {
      case JournalEvent.LinkFaultsChanged(var link, var faults) -> faultsChanged(link, faults);
      case JournalEvent.SocketClosed it ->
          (cut.contains(it.link()) ? closed : closedEarly).add(it.link());
      case JournalEvent.SocketOpened it -> socketOpened(it);
      case JournalEvent.FrameDelivered it -> isMergeNewer |= it.reception() == Reception.CHANGED;
      case JournalEvent.ClusterStarted _ -> isStarting = true;
      case JournalEvent.TopologyChanged _ -> {
        clear();
        closedEarly.clear();
        isRewiring = !isStarting;
        isStarting = false;
      }
      case JournalEvent.RequestStarted _,
          JournalEvent.Moved _,
          JournalEvent.Continued _,
          JournalEvent.NodeStarted _,
          JournalEvent.NodeCrashed _,
          JournalEvent.NodeFailed _,
          JournalEvent.NodeRemoved _ ->
          clear();
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {}
    }
    isInChange =
        event instanceof JournalEvent.LinkFaultsChanged
            || event instanceof JournalEvent.TopologyChanged;
  }

  private void faultsChanged(Link link, LinkFaults faults) {
    if (!isInChange) {
      clear();
    }
    if (faults.isSevered()) {
      cut.add(link);
      if (closedEarly.remove(link)) {
        closed.add(link);
      }
    } else if (faults.equals(LinkFaults.NONE)) {
      healed.add(link);
    }
  }

  /// A socket without a port was not observed, but inferred from another engine's messages.
  private void socketOpened(JournalEvent.SocketOpened socket) {
    closedEarly.remove(socket.link());
    if (socket.localPort() != 0 && healed.contains(socket.link())) {
      opened.add(socket.link());
    }
  }

  boolean isStarting() {
    return isStarting;
  }

  void clear() {
    cut.clear();
    closed.clear();
    healed.clear();
    opened.clear();
    isRewiring = false;
    isMergeNewer = false;
  }

  /// Returns as much of the latest change as holds in `now`, unless an update, a request, a move or
  /// a change of nodes has followed it. A cut or heal of several links is not reported.
  public Optional<Change> latest(ClusterSnapshot now) {
    if (isRewiring) {
      return change(Effect.ADDED_CUT, cut, now);
    }
    var changed = Stream.concat(cut.stream(), healed.stream()).map(Link::undirected);
    return changed.distinct().limit(2).count() == 1
        ? change(Effect.CLOSED, closed, now).or(() -> change(Effect.OPENED, opened, now))
        : Optional.empty();
  }

  /// Whether a delivery has changed a replica since the latest change.
  public boolean isMergeNewer() {
    return isMergeNewer;
  }

  private static Optional<Change> change(Effect effect, Set<Link> links, ClusterSnapshot now) {
    if (links.isEmpty()) {
      return Optional.empty();
    }
    var affected =
        links.stream()
            .filter(link -> now.link(link).filter(it -> holds(effect, it, now)).isPresent())
            .toList();
    return affected.isEmpty() ? Optional.empty() : Optional.of(new Change(effect, affected));
  }

  private static boolean holds(Effect effect, LinkSnapshot state, ClusterSnapshot now) {
    return switch (effect) {
      // The sockets of a node that is down were closed by its crash.
      case CLOSED ->
          state.openSockets() == 0
              && isUp(state.link().from(), now)
              && isUp(state.link().to(), now);
      case OPENED -> state.openSockets() > 0;
      case ADDED_CUT -> state.faults().isSevered();
    };
  }

  private static boolean isUp(String node, ClusterSnapshot now) {
    return now.node(node).filter(NodeSnapshot::isDown).isEmpty();
  }
}
