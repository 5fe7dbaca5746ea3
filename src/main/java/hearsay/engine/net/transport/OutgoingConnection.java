package hearsay.engine.net.transport;

import hearsay.base.text.Detail;
import hearsay.engine.net.tls.PeerNames;
import hearsay.engine.net.tls.TlsRejection;
import hearsay.engine.net.transport.socket.ByteStream;
import hearsay.engine.net.transport.socket.SelectorLoop;
import hearsay.engine.net.transport.socket.SelectorLoops;
import hearsay.engine.net.transport.socket.TlsAlert;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.FrameDecoder;
import hearsay.engine.protocol.MalformedFrameException;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An open connection to a peer, with non-blocking batched writes. Guarded by its [PeerLink]'s
/// lock.
final class OutgoingConnection {
  /// The batch size in bytes at which no more frames are added to a single write.
  static final int BATCH_BYTES = 64 * 1024;

  /// How long a socket write may stall before the peer is disconnected.
  static final long STALL_NANOS = 5_000_000_000L;

  /// How long a socket write may stall while another peer is waiting for a free connection.
  static final long CONTENDED_STALL_NANOS = 500_000_000L;

  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  /// The timeout of [#awaitClosed]. That method normally returns within microseconds.
  private static final long CLOSE_WAIT_NANOS = 10_000_000_000L;

  private static final Logger LOG = LoggerFactory.getLogger(OutgoingConnection.class);

  private final long number;
  private final ByteStream stream;
  private final LocalEndpoint own;
  private final Instant expires;
  private final PeerAddress peer;
  private final FrameEncoder encoder;
  private final TransportObserver observer;
  private final SendQueueBudget waiting;
  private final SelectorLoop loop = SelectorLoops.SHARED.first();
  private SelectorLoop.@Nullable Handler handler;
  private @Nullable SelectionKey key;
  private long framesSent;
  private @Nullable Detail refusal;

  /// Whether the peer has cached this node's address, so that frames can omit it.
  private boolean isAddressAcked;

  private ByteBuffer batch;

  /// The number of bytes that a partially written batch uses in the [#waiting] budget.
  private long batchBytes;

  private long batchBegunNanos;

  OutgoingConnection(long number, ByteStream stream, PeerAddress peer, OutgoingLinks links) {
    this.number = number;
    this.stream = stream;
    this.own = links.own();
    this.expires = expiry();
    this.peer = peer;
    this.encoder = links.encoder();
    this.observer = links.observer();
    this.waiting = links.waiting();
    this.batch = ByteBuffer.wrap(own.preamble());
  }

  long number() {
    return number;
  }

  int localPort() throws IOException {
    return ((InetSocketAddress) stream.channel().getLocalAddress()).getPort();
  }

  void register(SelectorLoop.Handler newHandler) throws IOException {
    handler = newHandler;
    key = loop.register(stream.channel(), newHandler);
  }

  /// Writes queued messages. If the socket's buffer fills up, asks the selector to report when the
  /// socket is writable again.
  void flush(FrameQueue queue) throws IOException {
    do {
      if (!batch.hasRemaining()) {
        batch = nextBatch(queue);
        batchBegunNanos = System.nanoTime();
      }
      stream.write(batch);
    } while (!batch.hasRemaining() && !queue.isEmpty());
    countBatch();
    if (batch.hasRemaining() && key != null && handler != null) {
      loop.awaitWritable(key, handler);
    }
  }

  private void countBatch() {
    var bytes = batch.hasRemaining() ? batch.capacity() : 0;
    if (bytes != batchBytes) {
      waiting.add(bytes - batchBytes);
      batchBytes = bytes;
    }
  }

  boolean isWriting() {
    return batch.hasRemaining();
  }

  boolean isStalled(long nowNanos, long timeoutNanos) {
    return isWriting() && nowNanos - batchBegunNanos > timeoutNanos;
  }

  private ByteBuffer nextBatch(FrameQueue queue) {
    var first = nextFrame(queue);
    if (first == null) {
      return NOTHING;
    }
    if (queue.isEmpty() || first.length >= BATCH_BYTES) {
      return ByteBuffer.wrap(first);
    }
    var bytes = new ByteArrayOutputStream(2 * first.length);
    for (var frame = first; frame != null; ) {
      bytes.writeBytes(frame);
      frame = bytes.size() < BATCH_BYTES ? nextFrame(queue) : null;
    }
    return ByteBuffer.wrap(bytes.toByteArray());
  }

  private byte @Nullable [] nextFrame(FrameQueue queue) {
    var frame = encoder.next(queue, this::lose);
    if (frame == null) {
      return null;
    }
    framesSent++;
    var bytes = isAddressAcked ? Codec.withoutAddress(frame.bytes()) : frame.bytes();
    observer.sent(new FrameId(number, framesSent), peer, frame.message(), bytes.length);
    return bytes;
  }

  private void lose(Message unencodable) {
    observer.unsent(peer, unencodable, LossReason.UNENCODABLE);
  }

  /// Reads the peer's reply, which acknowledges this node's address or rejects the connection.
  /// Other input is discarded, since frames travel in one direction only. Returns true at end of
  /// stream.
  boolean read(ByteBuffer buffer) throws IOException {
    try {
      var count = stream.read(buffer);
      if (count > 0 && buffer.array()[buffer.arrayOffset()] == IncomingConnection.ADDRESS_ACK) {
        isAddressAcked = true;
      } else if (count > 0) {
        refusal = refusal(buffer.array(), buffer.arrayOffset(), count);
      }
      return count < 0 || stream.isEnded();
    } catch (SSLException e) {
      // In TLS 1.3, a client learns only after the handshake that its certificate was rejected.
      var reason = TlsRejection.of(e);
      observer.tlsRejected(reason.reason());
      refusal = isOwnCertificateExpired() ? Detail.of("certificate.own_expired") : reason.detail();
      return true;
    }
  }

  private @Nullable Detail refusal(byte[] bytes, int offset, int count) {
    if (TlsAlert.isRecord(bytes, offset, count)) {
      observer.tlsRejected(TlsRejection.Reason.PLAINTEXT);
      return Detail.of("tls.only");
    }
    var decoder = new FrameDecoder();
    try {
      decoder.feed(bytes, offset, count, frame -> {});
    } catch (MalformedFrameException e) {
      // The listener is not required to reply in the wire protocol.
    }
    var introduction = decoder.introduction();
    return introduction == null ? null : own.clusterMismatch(introduction.cluster());
  }

  @Nullable Detail refusal() {
    return refusal;
  }

  @Nullable PeerNames authenticatedPeer() {
    return stream.peer();
  }

  /// Returns whether either end's certificate has expired or the peer's certificate is revoked.
  boolean isExpired() {
    var peer = stream.peer();
    var identity = own.identity();
    return peer != null
        && (!Instant.now().isBefore(expires) || (identity != null && !identity.trusts(peer)));
  }

  private boolean isOwnCertificateExpired() {
    var identity = own.identity();
    return identity != null && identity.names().isExpired(Instant.now());
  }

  private Instant expiry() {
    var peer = stream.peer();
    var identity = own.identity();
    if (peer == null || identity == null) {
      return Instant.MAX;
    }
    var ours = identity.names().expires();
    return ours.isBefore(peer.expires()) ? ours : peer.expires();
  }

  InetSocketAddress remote() throws IOException {
    return (InetSocketAddress) stream.channel().getRemoteAddress();
  }

  void close(boolean isReset) {
    closeOrReset(stream, isReset);
    batch = NOTHING;
    countBatch();
    if (handler != null) {
      loop.release(handler);
    }
  }

  /// Runs the task later on the selector thread, with no lock held.
  void runLater(Runnable task) {
    loop.execute(task);
  }

  /// Waits for the OS to release the closed socket. Do not hold a lock that the selector needs.
  void awaitClosed() {
    var deadline = System.nanoTime() + CLOSE_WAIT_NANOS;
    while (stream.channel().isRegistered() && !SelectorLoops.SHARED.isOwnThread()) {
      if (System.nanoTime() - deadline > 0) {
        LOG.warn("the socket of a cut link is closed, but has not been released yet");
        return;
      }
      LockSupport.parkNanos(20_000);
    }
  }

  static void closeOrReset(ByteStream stream, boolean isReset) {
    try {
      if (isReset) {
        stream.channel().setOption(StandardSocketOptions.SO_LINGER, 0);
      } else {
        stream.closeOutbound();
      }
    } catch (IOException e) {
      // The peer has already closed the connection.
    }
    closeQuietly(stream.channel());
  }

  static void closeQuietly(SocketChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      // The socket is closed regardless.
    }
  }
}
