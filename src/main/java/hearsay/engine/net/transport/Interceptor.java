package hearsay.engine.net.transport;

import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;

/// Takes messages out of a [FaultyTransport] so that the user can deliver them. Calls come from
/// node and socket threads, so they must be quick and must not call a transport.
public interface Interceptor {
  /// Announces a message for a link that is not cut. Returns false if the receiver is down, in
  /// which case the message is not sent.
  boolean onSend(PeerAddress from, PeerAddress to, Message message);

  /// Returns whether it takes over a frame that has crossed its socket. The link's faults then do
  /// not apply to it.
  default boolean onArrival(PeerAddress to, FrameId id, Frame frame) {
    return false;
  }
}
