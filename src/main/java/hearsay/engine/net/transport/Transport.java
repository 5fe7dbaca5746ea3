package hearsay.engine.net.transport;

import hearsay.base.text.Detail;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.List;

/// Best-effort message transport for one node. The first message to a peer opens a connection,
/// which stays open. Only the node that opened a connection sends frames on it. A message that
/// cannot be sent is dropped and reported to the [TransportObserver].
public interface Transport extends AutoCloseable {
  /// Returns the advertised address, which is the sender address in this node's frames.
  PeerAddress address();

  /// Starts delivering frames. Must be called once, before any [#send].
  void start(Receiver receiver);

  /// Queues a message for the peer. Thread-safe; never blocks or throws.
  void send(PeerAddress to, Message message);

  /// Adds configured peers. Connection attempts to these peers have their own queue. Thread-safe.
  default void configured(List<PeerAddress> peers) {}

  /// Replaces the set of discovered peers. Connection attempts to these peers are queued separately
  /// from attempts to addresses that are known only from received frames. Thread-safe.
  default void listed(List<PeerAddress> peers) {}

  /// Closes a connection that may be dead, so that the next message opens a new one. Thread-safe.
  default void disconnect(PeerAddress peer) {}

  /// Blocks traffic with the peer in one direction until [#unblock] is called, and closes the
  /// affected connections. A blocked outgoing message is reported as unsent. A blocked incoming
  /// frame is dropped and its connection is closed. This method does not wait for the socket to be
  /// released; see [#awaitBlocked].
  void block(PeerAddress peer, Direction direction);

  /// Waits until the OS has released the outgoing socket that [#block] closed. This is a separate
  /// method so that a caller can block many links before waiting for any of them.
  default void awaitBlocked(PeerAddress peer) {}

  /// Allows connections with the peer in this direction again, but does not connect.
  void unblock(PeerAddress peer, Direction direction);

  /// Returns the approximate size of all queued outgoing messages. The size is bounded.
  /// Thread-safe.
  default long waitingBytes() {
    return 0;
  }

  int openConnections(PeerAddress peer, Direction direction);

  /// Waits up to 100 ms for pending writes, then closes all sockets and the listener.
  @Override
  void close();

  /// Simulates a crash by resetting all sockets and discarding queued messages.
  void abort();

  enum Direction {
    OUTGOING,
    INCOMING
  }

  /// Callbacks from the transport to its node. Each connection's callbacks run in order. They must
  /// return quickly and never block, because one thread reads the sockets of many nodes.
  interface Receiver {
    void frameReceived(FrameId id, Frame frame);

    /// Called once per failed connection attempt, and periodically while the node sends on a
    /// blocked link. May run on the sending thread.
    void peerUnreachable(PeerAddress peer, Detail reason);

    /// Called when a connection opens after a failed attempt, or when `unblock` heals a link.
    void linkOpened(PeerAddress peer);

    /// Called when a connection opens at the first attempt. Only socket transports call this
    /// method.
    default void connectionOpened(PeerAddress peer) {}

    /// Called when `alias` and `name` turn out to be addresses of the same node, which may be the
    /// local node. No more messages need to be sent to `alias`.
    default void aliasFound(PeerAddress alias, PeerAddress name) {}

    /// Called when the peer or the network closes an outgoing connection. The next message opens a
    /// new connection, which may reach a different node at the same address.
    default void connectionLost(PeerAddress peer) {}

    /// Called after the last frame of a connection on which the peer has sent, whoever closed it.
    /// [FaultyTransport] also calls it when a cut closes the connection to the peer.
    default void sendingEnded(PeerAddress peer) {}
  }
}
