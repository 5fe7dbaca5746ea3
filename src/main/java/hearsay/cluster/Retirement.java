package hearsay.cluster;

import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.link.LinkControl;
import hearsay.cluster.member.Discovery;
import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.journal.event.Link;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Frees a cluster's discovery port and sockets for a replacement cluster, and restores them if the
/// replacement fails to start. Callers must hold the `CommandLock`.
final class Retirement {
  private static final Logger LOG = LoggerFactory.getLogger(Retirement.class);

  private final ClusterClock clock;
  private final Members members;
  private final NodeWaits waits;
  private final LinkControl links;
  private final Discovery discovery;
  private boolean isFrozen;

  Retirement(NodeWaits waits, LinkControl links, Discovery discovery) {
    this.clock = waits.clock();
    this.members = waits.members();
    this.waits = waits;
    this.links = links;
    this.discovery = discovery;
  }

  /// Deregisters the nodes from discovery. If `closesConnections` is set, also freezes the clock
  /// and closes all connections. Nodes keep their ports and state. A timeout is only logged,
  /// because the replacement may still fit, and otherwise fails with its own message.
  void begin(boolean closesConnections) {
    discovery.retire();
    if (closesConnections && !isFrozen) {
      isFrozen = true;
      clock.freeze();
      var busy = waits.drain(waits.forCluster());
      if (!busy.isEmpty()) {
        LOG.warn("closing the connections of the old cluster while {} are still busy", busy);
      }
      var open = new ArrayDeque<Link>();
      if (!waits.forCluster().await(() -> disconnectAll(open))) {
        LOG.warn("some connections of the old cluster did not close in time");
      }
    }
  }

  /// Resumes the cluster. Nodes reconnect when they next send a message.
  ///
  /// @throws IOException if the discovery server's port is in use; the nodes still resume
  void undo() throws IOException {
    if (isFrozen) {
      isFrozen = false;
      clock.unfreeze();
    }
    discovery.reactivate(members.all().stream().filter(Member::isRunning).toList());
  }

  /// Disconnects every link, and returns whether all were already closed. A large mesh has
  /// thousands of links, so it scans them again only after those in `open` have closed.
  private boolean disconnectAll(Queue<Link> open) {
    while (!open.isEmpty() && !disconnect(open.element())) {
      open.remove();
    }
    if (open.isEmpty()) {
      links.links().stream().filter(this::disconnect).forEach(open::add);
    }
    return open.isEmpty();
  }

  /// Disconnects a link between local nodes. Returns whether either node still had a socket open.
  private boolean disconnect(Link link) {
    var from = members.find(link.from());
    var to = members.find(link.to());
    if (from.isEmpty() || to.isEmpty() || links.openSockets(link) == 0) {
      return false;
    }
    from.get().transport().disconnect(to.get().address());
    return true;
  }
}
