package hearsay.engine.net.transport;

import hearsay.base.text.Detail;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.FrameDecoder;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import org.jspecify.annotations.Nullable;

/// Both ends of an in-memory connection. Frames cross it as bytes, through the real codec.
final class MemoryConnection {
  private static final int FIRST_LOCAL_PORT = 32_768;

  private final MemoryTransport from;
  private final MemoryTransport to;
  private final MemoryNetwork network;
  private final long number;
  private final FrameDecoder decoder = new FrameDecoder();
  private long framesSent;
  private long framesRead;

  private MemoryConnection(MemoryTransport from, MemoryTransport to) {
    this.from = from;
    this.to = to;
    this.network = from.network;
    this.number = network.nextConnection();
  }

  static MemoryConnection open(MemoryTransport from, MemoryTransport to) {
    var connection = new MemoryConnection(from, to);
    to.incoming.add(connection);
    from.observer.dialled(connection.number, to.address(), connection.localPort(), null);
    return connection;
  }

  private int localPort() {
    return FIRST_LOCAL_PORT + (int) (number % FIRST_LOCAL_PORT);
  }

  /// Returns null until the first frame has told the listener who has connected.
  @Nullable PeerAddress knownSender() {
    return framesRead == 0 ? null : from.address();
  }

  void write(Message message) {
    var whole = Codec.encode(new Frame(from.address(), message));
    var bytes =
        framesRead < IncomingConnection.FRAMES_UNTIL_ACK ? whole : Codec.withoutAddress(whole);
    from.observer.sent(new FrameId(number, ++framesSent), to.address(), message, bytes.length);
    network.transmit(() -> read(bytes));
  }

  private void read(byte[] bytes) {
    if (to.isBlocked(from.address())) {
      closeIncoming(LossReason.SEVERED.detail(), false);
    } else if (to.incoming.contains(this)) {
      decoder.feed(bytes, 0, bytes.length, this::receive);
    }
  }

  private void receive(Frame frame) {
    if (framesRead == 0) {
      to.link(from.address()).endBackoff();
      to.observer.accepted(number, from.address(), localPort(), null);
    }
    var id = new FrameId(number, ++framesRead);
    to.observer.received(id, frame, decoder.frameBytes());
    to.receiver().frameReceived(id, frame);
  }

  void closeOutgoing(Detail reason, boolean isReset) {
    from.observer.outgoingEnded(number, to.address(), reason);
    network.transmit(() -> closeIncoming(seenByPeer(isReset), false));
  }

  void closeIncoming(Detail reason, boolean isReset) {
    if (to.incoming.remove(this)) {
      network.transmit(() -> {
        to.observer.incomingEnded(number, knownSender(), framesRead, reason);
        if (framesRead > 0) {
          to.receiver().sendingEnded(from.address());
        }
        from.link(to.address()).onClosedByPeer(this, seenByPeer(isReset));
      });
    }
  }

  private static Detail seenByPeer(boolean isReset) {
    return Detail.of(isReset ? "reset" : "closed.by_peer");
  }
}
