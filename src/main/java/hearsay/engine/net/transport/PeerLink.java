package hearsay.engine.net.transport;

import hearsay.base.text.Detail;
import hearsay.engine.net.transport.socket.SelectorLoop;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// The outgoing link to one peer: its send queue, its retry backoff, and at most one connection or
/// connection attempt.
///
/// Thread-safe; only [#awaitBlocked] blocks. Observers are called under this link's lock so that
/// they see events in order. The node's callbacks run without this link's lock.
final class PeerLink {
  /// The minimum interval between reports to the node that a link is cut or rejected.
  static final long UNREACHABLE_INTERVAL_NANOS = 200_000_000L;

  /// The retry delay after a connection is rejected. The delay is long because a rejection persists
  /// until an operator fixes its cause.
  static final long REFUSED_NANOS = 30_000_000_000L;

  private final PeerAddress peer;
  private final OutgoingLinks links;
  private final FrameQueue queue;
  private @Nullable OutgoingConnection connection;
  private @Nullable OutgoingConnection closing;
  private @Nullable Dial dial;

  /// Whether any received frame has named this link's peer address as its sender.
  private volatile boolean hasReceived;

  /// The resolved address of the last connection, or null if there was none.
  private volatile @Nullable InetSocketAddress reached;

  /// The reason why either end rejected the last connection, or null.
  private @Nullable Detail refusal;

  private boolean isBlocked;
  private boolean isClosed;

  /// Whether [OutgoingLinks] has discarded this link. If so, callers must request a new link.
  private boolean isRetired;

  private int failures;
  private long retryAtNanos = System.nanoTime();
  private long lastReportNanos = retryAtNanos - UNREACHABLE_INTERVAL_NANOS;
  private long lastUse;

  PeerLink(PeerAddress peer, OutgoingLinks links) {
    this.peer = peer;
    this.links = links;
    this.queue = new FrameQueue(links.waiting(), lost -> unsent(lost, LossReason.QUEUE_FULL));
  }

  /// Sends, queues or drops the message. Returns false if `OutgoingLinks` has discarded this link.
  boolean send(Message message, long use) {
    Detail failure;
    synchronized (this) {
      if (isRetired) {
        return false;
      }
      failure = sendLocked(message, use);
    }
    if (failure != null) {
      links.receiver().peerUnreachable(peer, failure);
    }
    return true;
  }

  /// Sends, queues or drops the message. If the peer should be reported as unreachable, returns the
  /// reason; otherwise returns null.
  private @Nullable Detail sendLocked(Message message, long use) {
    lastUse = use;
    if (connection != null && !connection.isWriting() && connection.isExpired()) {
      closeConnection(
          connection, Detail.of("certificate.expired"), LossReason.CONNECTION_CLOSED, false);
    }
    if (isClosed) {
      unsent(message, LossReason.NODE_DOWN);
    } else if (isBlocked) {
      unsent(message, LossReason.SEVERED);
      return shouldReport() ? LossReason.SEVERED.detail() : null;
    } else if (connection != null) {
      queue.add(message, true);
      if (!connection.isWriting()) { // otherwise the socket is full, and the selector resumes
        writeQueued(connection);
      }
    } else if (dial != null) {
      queue.add(message, false);
    } else if (System.nanoTime() - retryAtNanos < 0) {
      unsent(message, LossReason.UNREACHABLE);
      return refusal != null && shouldReport() ? refusal : null;
    } else {
      queue.add(message, false);
      dial();
    }
    return null;
  }

  private boolean shouldReport() {
    var nowNanos = System.nanoTime();
    var isTime = nowNanos - lastReportNanos >= UNREACHABLE_INTERVAL_NANOS;
    if (isTime) {
      lastReportNanos = nowNanos;
    }
    return isTime;
  }

  private void dial() {
    var attempt = new Dial(peer, this, links);
    Thread.ofVirtual().name("hearsay-dial").start(attempt);
    dial = attempt; // assigned last, because starting the thread can fail
  }

  private void writeQueued(OutgoingConnection open) {
    try {
      open.flush(queue);
    } catch (IOException e) {
      // The peer may have sent a rejection reason before it closed the connection.
      readReply(open, ByteBuffer.allocate(SelectorLoop.BUFFER_BYTES));
      if (connection == open) {
        onConnectionLost(open, Detail.of("write.failed", Detail.messageOf(e)), false);
      }
    }
  }

  void dialSucceeded(Dial attempt, OutgoingConnection opened) throws IOException {
    boolean wasUnreachable;
    synchronized (this) {
      if (dial != attempt) {
        return;
      }
      var localPort = opened.localPort();
      reached = opened.remote();
      opened.register(new SocketHandler(opened));
      dial = null;
      refusal = null;
      connection = opened;
      attempt.handedOver();
      links.opened(this);
      wasUnreachable = failures > 0;
      failures = 0;
      links.observer().dialled(opened.number(), peer, localPort, opened.authenticatedPeer());
      writeQueued(opened);
    }
    if (wasUnreachable) {
      links.receiver().linkOpened(peer);
    } else {
      links.receiver().connectionOpened(peer);
    }
    links.findAliases(this);
  }

  /// Drops the queued messages after [DialLane] rejects a connection attempt. No backoff is
  /// started.
  synchronized void dialDropped(Dial attempt) {
    if (dial == attempt) {
      dial = null;
      dropQueued(LossReason.QUEUE_FULL);
    }
  }

  void dialFailed(Dial attempt, Detail reason, boolean isRefused) {
    synchronized (this) {
      if (dial != attempt) {
        return;
      }
      dial = null;
      failures++;
      if (isRefused) {
        onRefused(reason);
      } else {
        refusal = null;
        retryAtNanos = System.nanoTime() + Backoff.nanos(failures, ThreadLocalRandom.current());
      }
      links.observer().dialFailed(peer, reason.toString());
      dropQueued(LossReason.UNREACHABLE);
    }
    links.receiver().peerUnreachable(peer, reason);
  }

  private void onRefused(Detail reason) {
    refusal = reason;
    retryAtNanos = System.nanoTime() + REFUSED_NANOS;
    links.observer().outgoingRejected(peer, reason);
  }

  boolean wasReached() {
    return reached != null;
  }

  /// Closes a connection that may be dead. The next message then opens a new connection instead of
  /// waiting for TCP to retransmit. TCP's retransmission delay grows after each failure.
  synchronized void disconnect() {
    if (connection != null) {
      closeConnection(connection, Detail.of("closed.locally"), LossReason.CONNECTION_CLOSED, false);
    }
  }

  /// Ends the retry backoff because the peer sent a frame. Returns false if this link is discarded.
  synchronized boolean onReceived() {
    hasReceived = true;
    retryAtNanos = System.nanoTime();
    return !isRetired;
  }

  PeerAddress peer() {
    return peer;
  }

  /// Returns whether this link's address is an alias of the address of `other`. That is the case if
  /// both links reached the same socket address, but frames have arrived only from `other`.
  boolean isAliasOf(PeerLink other) {
    var listener = reached;
    return !hasReceived && other.hasReceived && listener != null && listener.equals(other.reached);
  }

  /// Cuts the link. Returns false if `OutgoingLinks` has discarded this link.
  synchronized boolean block() {
    isBlocked = true;
    closing = connection;
    stop(LossReason.SEVERED, false);
    return !isRetired;
  }

  void awaitBlocked() {
    var last = takeClosing();
    if (last != null) {
      last.awaitClosed();
    }
  }

  private synchronized @Nullable OutgoingConnection takeClosing() {
    var last = closing;
    closing = null;
    return last;
  }

  void unblock() {
    synchronized (this) {
      if (!isBlocked) {
        return;
      }
      isBlocked = false;
      failures = 0;
      retryAtNanos = System.nanoTime();
    }
    links.receiver().linkOpened(peer);
  }

  synchronized void close(boolean isReset) {
    isClosed = true;
    stop(LossReason.NODE_DOWN, isReset);
  }

  private void stop(LossReason reason, boolean isReset) {
    if (dial != null) {
      dial.cancel();
      dial = null;
    }
    if (connection != null) {
      closeConnection(connection, reason.detail(), reason, isReset);
    }
    dropQueued(reason);
  }

  synchronized boolean isEvictable() {
    return connection != null
        && (!connection.isWriting()
            || connection.isStalled(System.nanoTime(), OutgoingConnection.CONTENDED_STALL_NANOS));
  }

  synchronized void evict() {
    if (connection != null && isEvictable()) {
      closeConnection(
          connection,
          Detail.of("least_used"),
          LossReason.CONNECTION_CLOSED,
          connection.isWriting());
    }
  }

  private void onConnectionLost(OutgoingConnection lost, Detail reason, boolean isReset) {
    closeConnection(lost, reason, LossReason.CONNECTION_CLOSED, isReset);
    lost.runLater(() -> links.receiver().connectionLost(peer));
  }

  private void readReply(OutgoingConnection open, ByteBuffer buffer) {
    boolean isEnded;
    try {
      isEnded = open.read(buffer);
    } catch (IOException e) {
      onConnectionLost(open, Detail.of("reset"), false);
      return;
    }
    var reason = open.refusal();
    if (reason != null) {
      onRefused(reason);
      closeConnection(open, reason, LossReason.UNREACHABLE, false);
      open.runLater(() -> links.receiver().peerUnreachable(peer, reason));
    } else if (isEnded) {
      onConnectionLost(open, Detail.of("closed.by_peer"), false);
    }
  }

  private void closeConnection(
      OutgoingConnection ended, Detail reason, LossReason reasonOfQueued, boolean isReset) {
    if (connection != ended) {
      return;
    }
    connection = null;
    ended.close(isReset);
    links.closed(this);
    links.observer().outgoingEnded(ended.number(), peer, reason);
    dropQueued(reasonOfQueued);
  }

  private void dropQueued(LossReason reason) {
    for (var message = queue.poll(); message != null; message = queue.poll()) {
      unsent(message, reason);
    }
  }

  private void unsent(Message message, LossReason reason) {
    links.observer().unsent(peer, message, reason);
  }

  synchronized int openConnections() {
    return connection == null ? 0 : 1;
  }

  /// Marks this link as discarded if it is idle and not cut. Returns whether it was marked.
  synchronized boolean retire() {
    isRetired = connection == null && dial == null && !isBlocked;
    return isRetired;
  }

  synchronized boolean isWriting() {
    return connection != null && connection.isWriting();
  }

  /// Returns the node-wide sequence number of this link's last send, for LRU eviction.
  synchronized long lastUse() {
    return lastUse;
  }

  private final class SocketHandler implements SelectorLoop.Handler {
    private final OutgoingConnection watched;

    SocketHandler(OutgoingConnection watched) {
      this.watched = watched;
    }

    @Override
    public void readable(ByteBuffer buffer) {
      synchronized (PeerLink.this) {
        if (connection == watched) {
          readReply(watched, buffer);
        }
      }
    }

    @Override
    public void writable() {
      synchronized (PeerLink.this) {
        if (connection == watched) {
          writeQueued(watched);
        }
      }
    }

    @Override
    public void checkTimeout(long nowNanos) {
      synchronized (PeerLink.this) {
        if (connection == watched && watched.isStalled(nowNanos, OutgoingConnection.STALL_NANOS)) {
          onConnectionLost(watched, Detail.of("takes_nothing"), true);
        }
      }
    }
  }
}
