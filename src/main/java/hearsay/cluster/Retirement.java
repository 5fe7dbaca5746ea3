package hearsay.cluster;

import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.link.LinkControl;
import hearsay.cluster.member.Discovery;
import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.journal.event.Link;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Frees a cluster's discovery port and sockets for a replacement cluster, and restores them if the
/// replacement fails to start. Callers must hold the `CommandLock`.
final class Retirement {
  /// Maximum wait for all sockets to close. Even 16,000 sockets normally close within a second.
  private static final long CLOSE_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final ClusterClock clock;
  private final Members members;
  private final LinkControl links;
  private final Discovery discovery;
  private boolean isFrozen;

  Retirement(ClusterClock clock, Members members, LinkControl links, Discovery discovery) {
    this.clock = clock;
    this.members = members;
    this.links = links;
    this.discovery = discovery;
  }

  /// Deregisters the nodes from discovery. If file descriptors are scarce, also freezes the clock
  /// and closes all connections. Nodes keep their ports and state.
  void begin(boolean isShortOfFiles) {
    discovery.retire();
    if (isShortOfFiles && !isFrozen) {
      isFrozen = true;
      clock.freeze();
      members.awaitFramesHandled(TimeControl.HANDLED_LIMIT_NANOS);
      await(() -> links.links().stream().filter(this::disconnect).toList().isEmpty());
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

  private static void await(BooleanSupplier isDone) {
    var began = System.nanoTime();
    while (!isDone.getAsBoolean() && System.nanoTime() - began < CLOSE_LIMIT_NANOS) {
      LockSupport.parkNanos(POLL_NANOS);
    }
  }
}
