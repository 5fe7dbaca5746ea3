package hearsay.engine.net.transport;

import hearsay.base.text.Detail;
import hearsay.engine.net.tls.Identity;
import hearsay.engine.net.tls.TlsRejectedException;
import hearsay.engine.net.tls.TlsRejection.Reason;
import hearsay.engine.net.transport.socket.ByteStream;
import hearsay.engine.net.transport.socket.Handshake;
import hearsay.engine.net.transport.socket.PlainStream;
import hearsay.engine.net.transport.socket.SelectorLoop;
import hearsay.engine.net.transport.socket.TlsAlert;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.FrameDecoder;
import hearsay.engine.protocol.MalformedFrameException;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An accepted connection, from which frames are decoded and delivered. The [SelectorLoop] thread
/// reads the socket and reports when it closes, but any thread may call [#close].
final class IncomingConnection implements SelectorLoop.Handler {
  /// The time allowed between the first and last byte of a frame.
  static final long FRAME_TIMEOUT_NANOS = 5_000_000_000L;

  /// The reply byte that allows the connecting peer to omit its address from later frames.
  static final byte ADDRESS_ACK = 0;

  /// The number of frames to receive before acknowledging the sender's address. The first frame is
  /// not acknowledged, because a client may send one frame and close its socket. An unread
  /// acknowledgement would then cause a TCP reset.
  static final int FRAMES_UNTIL_ACK = 2;

  /// How long a peer whose certificate has expired may keep sending before it must reconnect.
  private static final Duration EXPIRY_GRACE = Duration.ofSeconds(10);

  private static final long UNKNOWN = 0;
  private static final long NEVER = Long.MIN_VALUE;

  private final SocketChannel channel;
  private final InetSocketAddress remote;
  private final InetSocketAddress local;
  private final TcpListener listener;
  private final SelectorLoop loop;
  private FrameDecoder decoder = new FrameDecoder();

  /// The connection's byte stream, which is plaintext until a TLS handshake completes.
  private volatile ByteStream stream;

  private volatile @Nullable PeerAddress from;
  private volatile @Nullable Detail closeReason;

  private long number = UNKNOWN;

  private long frames;
  private volatile long lastFrameNanos = NEVER;
  private long frameDeadlineNanos;
  private boolean isInsideFrame;
  private boolean isReported;

  IncomingConnection(
      SocketChannel channel,
      InetSocketAddress remote,
      InetSocketAddress local,
      TcpListener listener,
      SelectorLoop loop) {
    this.channel = channel;
    this.stream = new PlainStream(channel);
    this.remote = remote;
    this.local = local;
    this.listener = listener;
    this.loop = loop;
  }

  /// Returns the sender of the first frame, or null if none has arrived.
  @Nullable PeerAddress from() {
    return from;
  }

  /// Returns the time since the last frame, or [Long#MAX_VALUE] if no frame arrived. Thread-safe.
  long idleNanos(long nowNanos) {
    var last = lastFrameNanos;
    return last == NEVER ? Long.MAX_VALUE : nowNanos - last;
  }

  boolean isOpen() {
    return channel.isOpen();
  }

  /// Starts reading frames. If TLS is enabled, the handshake runs first, on its own thread.
  void start() {
    var identity = listener.own().identity();
    if (identity == null) {
      register();
    } else {
      Thread.ofVirtual().name("hearsay-handshake").start(() -> handshake(identity));
    }
  }

  private void handshake(Identity identity) {
    try {
      stream = Handshake.accept(channel, identity);
      register();
    } catch (TlsRejectedException e) {
      if (closeReason == null) {
        reject(e.refusal().reason(), e.refusal().detail());
      }
    } catch (IOException e) {
      close(Detail.of("closed.by_peer"), false);
    } catch (RuntimeException | Error e) {
      close(Detail.of("node.failed"), true);
      throw e;
    }
  }

  private void register() {
    try {
      channel.configureBlocking(false);
      loop.register(channel, this);
    } catch (IOException e) {
      close(Detail.of("closed.on_stop"), false);
    }
  }

  /// Closes or resets the socket. If called repeatedly, reports only the first call's `reason`.
  void close(Detail reason, boolean isReset) {
    if (closeReason == null) {
      closeReason = reason;
    }
    OutgoingConnection.closeOrReset(stream, isReset);
    loop.execute(() -> ended(reason));
  }

  private void ended(Detail reason) {
    if (isReported) {
      return;
    }
    isReported = true;
    loop.release(this);
    listener.partialFrames().update(this, 0);
    listener.ended(this);
    if (number == UNKNOWN) {
      number = ConnectionNumbers.SHARED.claimClosed(remote, local);
    }
    var cut = closeReason;
    listener.observer().incomingEnded(number, from, frames, cut == null ? reason : cut);
    var sender = from;
    if (sender != null) {
      listener.receiver().sendingEnded(sender);
    }
  }

  @Override
  public void readable(ByteBuffer buffer) {
    try {
      var count = stream.read(buffer);
      if (count > 0) {
        feed(buffer.array(), buffer.arrayOffset(), count);
      }
      if (count < 0 || stream.isEnded()) {
        endOfStream();
      }
    } catch (MalformedFrameException e) {
      reject(e.rule(), Detail.messageOf(e));
    } catch (IOException e) {
      close(Detail.of("reset"), false);
    } catch (RuntimeException | Error e) {
      close(Detail.of("node.failed"), true);
      throw e;
    }
  }

  private void endOfStream() {
    if (decoder.isInsideFrame()) {
      reject(MalformedFrameException.Rule.INCOMPLETE, Detail.of("frame.truncated"));
    } else {
      close(Detail.of("closed.by_peer"), false);
    }
  }

  private void feed(byte[] bytes, int offset, int count) throws IOException {
    if (number == UNKNOWN && !isInsideFrame && TlsAlert.isRecord(bytes, offset, count)) {
      stream.write(TlsAlert.unexpected());
      reject(Reason.PLAINTEXT, Detail.of("tls.here_not"));
      return;
    }
    var framesBefore = frames;
    decoder.feed(bytes, offset, count, this::received);
    var wasInside = isInsideFrame;
    isInsideFrame = decoder.isInsideFrame();
    if (isInsideFrame && (!wasInside || frames > framesBefore)) {
      frameDeadlineNanos = System.nanoTime() + FRAME_TIMEOUT_NANOS;
      loop.beginChecks(this);
    } else if (wasInside && !isInsideFrame) {
      loop.endChecks(this);
    }
    listener.partialFrames().update(this, isInsideFrame ? decoder.bufferBytes() : 0);
  }

  void dropPartialFrame() {
    decoder = new FrameDecoder();
    isInsideFrame = false;
    reject(
        MalformedFrameException.Rule.INCOMPLETE,
        Detail.of("frame.memory", PartialFrameBudget.MAX_BYTES >> 20));
  }

  @Override
  public void writable() {}

  @Override
  public void checkTimeout(long nowNanos) {
    if (isInsideFrame && nowNanos - frameDeadlineNanos > 0) {
      reject(MalformedFrameException.Rule.INCOMPLETE, Detail.of("frame.timeout"));
    }
  }

  private void received(Frame frame) {
    if (closeReason != null) {
      return;
    }
    if (number == UNKNOWN) {
      number = ConnectionNumbers.SHARED.claim(remote, local);
    }
    if (number < 0 && !listener.isListening()) {
      // The closing listener may already have reported this connection under its real number.
      return;
    }
    if (number < 0 && frame.message() instanceof Message.OfRounds) {
      // These types are not part of the protocol between processes.
      reject(
          MalformedFrameException.Rule.MESSAGE_KIND,
          Detail.literal("unknown message type 0x%02x".formatted(frame.message().kind().code())));
      return;
    }
    if (from == null && rejectIfOtherCluster()) {
      return;
    }
    var sender = frame.sender();
    if (listener.isBlocked(sender)) {
      close(LossReason.SEVERED.detail(), false);
      return;
    }
    if (rejectIfUnauthenticated(sender)) {
      return;
    }
    if (from == null) {
      from = sender;
      listener.onSenderIdentified(sender);
      listener.observer().accepted(number, sender, remote.getPort(), stream.peer());
    }
    frames++;
    lastFrameNanos = System.nanoTime();
    if (frames == FRAMES_UNTIL_ACK) {
      reply(new byte[] {ADDRESS_ACK});
    }
    var id = new FrameId(number, frames);
    listener.observer().received(id, frame, decoder.frameBytes());
    listener.receiver().frameReceived(id, frame);
  }

  private boolean rejectIfOtherCluster() {
    var introduction = decoder.introduction();
    var cluster = introduction == null ? "" : introduction.cluster();
    var own = listener.own();
    if (cluster.equals(own.cluster())) {
      return false;
    }
    reply(own.introduction());
    listener.rejected(remote, "CLUSTER", own.clusterMismatch(cluster));
    close(Detail.of("other_cluster"), false);
    return true;
  }

  private void reply(byte[] bytes) {
    try {
      stream.write(ByteBuffer.wrap(bytes));
    } catch (IOException e) {
      // The peer has already closed the connection.
    }
  }

  /// Rejects the connection if its certificate is expired, revoked or not valid for the sender.
  private boolean rejectIfUnauthenticated(PeerAddress sender) {
    var peer = stream.peer();
    if (peer == null) {
      return false;
    }
    if (!sender.equals(from)
        && !peer.covers(sender.host(), remote.getAddress().isLoopbackAddress())) {
      reject(Reason.NAME, Detail.of("certificate.other", peer.name(), sender));
      return true;
    }
    if (peer.isExpired(Instant.now().minus(EXPIRY_GRACE))) {
      reject(Reason.EXPIRED, Detail.of("certificate.expired"));
      return true;
    }
    var identity = listener.own().identity();
    if (identity != null && !identity.trusts(peer)) {
      reject(Reason.WITHDRAWN, Detail.of("certificate.withdrawn"));
      return true;
    }
    return false;
  }

  private void reject(Reason reason, Detail text) {
    listener.observer().tlsRejected(reason);
    listener.rejected(remote, reason.rule(), text);
    close(text, false);
  }

  private void reject(MalformedFrameException.Rule rule, Detail text) {
    listener.rejected(remote, rule.name(), text);
    close(Detail.of("broken_bytes", text), false);
  }
}
