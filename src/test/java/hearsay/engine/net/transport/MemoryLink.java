package hearsay.engine.net.transport;

import hearsay.base.concurrent.Scheduler;
import hearsay.base.text.Detail;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import org.jspecify.annotations.Nullable;

/// The in-memory counterpart of [PeerLink]: the queue, backoff and connection for one peer.
final class MemoryLink {
  private static final Detail REFUSED = Detail.literal("Connection refused");

  private final MemoryTransport own;
  private final MemoryNetwork network;
  private final PeerAddress peer;
  private final FrameQueue queue;
  private @Nullable MemoryConnection connection;
  private Scheduler.@Nullable Timer dial;
  private boolean isBlocked;
  private int failures;
  private long retryAtNanos = Long.MIN_VALUE;
  private long reportAtNanos = Long.MIN_VALUE;

  MemoryLink(MemoryTransport own, PeerAddress peer) {
    this.own = own;
    this.network = own.network;
    this.peer = peer;
    this.queue =
        new FrameQueue(own.waiting, lost -> own.observer.unsent(peer, lost, LossReason.QUEUE_FULL));
  }

  void send(Message message) {
    if (isBlocked) {
      own.observer.unsent(peer, message, LossReason.SEVERED);
      if (network.nowNanos() >= reportAtNanos) {
        reportAtNanos = network.nowNanos() + PeerLink.UNREACHABLE_INTERVAL_NANOS;
        own.receiver().peerUnreachable(peer, LossReason.SEVERED.detail());
      }
    } else if (connection != null) {
      connection.write(message);
    } else if (network.nowNanos() < retryAtNanos) {
      own.observer.unsent(peer, message, LossReason.UNREACHABLE);
    } else {
      queue.add(message, false);
      if (dial == null) {
        dial = network.transmit(this::connect);
      }
    }
  }

  private void connect() {
    dial = null;
    var listener = network.find(peer);
    if (listener == null) {
      retryAtNanos = network.nowNanos() + network.backoffNanos(++failures);
      own.observer.dialFailed(peer, REFUSED.toString());
      dropQueued(LossReason.UNREACHABLE);
      own.receiver().peerUnreachable(peer, REFUSED);
      return;
    }
    connection = MemoryConnection.open(own, listener);
    while (!queue.isEmpty()) {
      connection.write(queue.poll());
    }
    if (failures > 0) {
      failures = 0;
      own.receiver().linkOpened(peer);
    } else {
      own.receiver().connectionOpened(peer);
    }
  }

  boolean isConnected() {
    return connection != null;
  }

  void endBackoff() {
    retryAtNanos = Long.MIN_VALUE;
  }

  void block() {
    isBlocked = true;
    stop(LossReason.SEVERED, false);
  }

  void unblock() {
    if (isBlocked) {
      isBlocked = false;
      failures = 0;
      endBackoff();
      own.receiver().linkOpened(peer);
    }
  }

  void disconnect() {
    closeConnection(Detail.of("closed.locally"), false);
  }

  void onClosedByPeer(MemoryConnection closed, Detail reason) {
    if (closed == connection) {
      closeConnection(reason, false);
      own.receiver().connectionLost(peer);
    }
  }

  void stop(LossReason reason, boolean isReset) {
    if (dial != null) {
      dial.cancel();
      dial = null;
    }
    closeConnection(reason.detail(), isReset);
    dropQueued(reason);
  }

  private void closeConnection(Detail reason, boolean isReset) {
    if (connection != null) {
      connection.closeOutgoing(reason, isReset);
      connection = null;
    }
  }

  private void dropQueued(LossReason reason) {
    while (!queue.isEmpty()) {
      own.observer.unsent(peer, queue.poll(), reason);
    }
  }
}
