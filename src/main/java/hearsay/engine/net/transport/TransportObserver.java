package hearsay.engine.net.transport;

import hearsay.base.text.Detail;
import hearsay.engine.net.tls.PeerNames;
import hearsay.engine.net.tls.TlsRejection;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import org.jspecify.annotations.Nullable;

/// Observer of one node's transport events. Callbacks run on shared I/O threads, so they must be
/// fast and must not throw. Callbacks may run under a transport lock, so never call a transport
/// while holding a lock that an observer acquires.
///
/// For any frame, [#sent] precedes [#received]. A frame is lost if its [#sent] call follows
/// [#incomingEnded] for the same connection.
public interface TransportObserver {
  TransportObserver NONE = new TransportObserver() {};

  /// Called when an outgoing connection opens. `peerNames` is null without TLS.
  default void dialled(
      long connection, PeerAddress to, int localPort, @Nullable PeerNames peerNames) {}

  /// Called when the first frame of an incoming connection identifies its sender.
  default void accepted(
      long connection, PeerAddress from, int remotePort, @Nullable PeerNames peerNames) {}

  /// Called when a [FaultyTransport] is given a message. Either [#sent] or [#unsent] follows.
  default void queued() {}

  /// Called just before a frame is written.
  default void sent(FrameId id, PeerAddress to, Message message, int bytes) {}

  /// Called when a message is dropped before it reaches a socket.
  default void unsent(PeerAddress to, Message message, LossReason reason) {}

  /// Called when fault injection delays a frame until `dueNanos` on the transport's `Clock`.
  default void held(FrameId id, Frame frame, long dueNanos) {}

  /// Called before [#held] for a duplicate whose original is no longer in flight.
  default void sentAgain(FrameId id, Frame frame) {}

  /// Called when a frame is read from the socket, before faults are applied.
  default void received(FrameId id, Frame frame, int bytes) {}

  /// Called when a frame that was sent will not be delivered.
  default void lost(FrameId id, PeerAddress from, LossReason reason) {}

  default void outgoingEnded(long connection, PeerAddress to, Detail reason) {}

  /// Called when an incoming connection closes. `frames` is the number of frames that arrived; any
  /// later frames are lost. `from` is null if no frame arrived.
  default void incomingEnded(
      long connection, @Nullable PeerAddress from, long frames, Detail reason) {}

  default void dialFailed(PeerAddress to, String reason) {}

  /// Called when either end rejects an outgoing connection for a cause that only an operator can
  /// fix, such as a certificate or the cluster's name. The next attempt follows a long delay.
  default void outgoingRejected(PeerAddress to, Detail reason) {}

  /// Called when either end rejects a TLS connection. The details of the rejection are reported
  /// through [#dialFailed], [#outgoingRejected] or [#rejected].
  default void tlsRejected(TlsRejection.Reason reason) {}

  /// Called for every connection that is closed for a protocol violation.
  default void protocolViolated(String rule) {}

  /// Called at a limited rate to report protocol violations. `count` is the number of violations
  /// since the previous report.
  default void rejected(String remote, String rule, Detail text, long count) {}
}
