package hearsay.engine.net.transport.socket;

import hearsay.base.text.Detail;
import hearsay.engine.net.tls.Identity;
import hearsay.engine.net.tls.PeerNames;
import hearsay.engine.net.tls.TlsRejectedException;
import hearsay.engine.net.tls.TlsRejection;
import hearsay.engine.net.tls.TlsRejection.Reason;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.security.cert.X509Certificate;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/// A blocking mutual TLS handshake with a deadline. TLS records are read one at a time, so the
/// handshake never consumes application data.
public final class Handshake {
  /// Timeout for the whole handshake, long enough for a machine that is starting 1,000 nodes.
  private static final int TIMEOUT_MILLIS = 5_000;

  private static final int DRAIN_BYTES = 64 * 1024;

  private static final int DRAIN_MILLIS = 500;
  private static final int HEADER_BYTES = 5;
  private static final int MAX_RECORD_BYTES = (1 << 14) + 256;
  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  private final SocketChannel channel;
  private final SSLEngine engine;
  private long deadlineNanos;
  private boolean isAnswered;

  private Handshake(SocketChannel channel, SSLEngine engine) {
    this.channel = channel;
    this.engine = engine;
    this.deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
  }

  /// Performs the client handshake and verifies `host`. Throws [TlsRejectedException] on failure.
  public static TlsStream dial(SocketChannel channel, Identity identity, String host, int port)
      throws IOException {
    return new Handshake(channel, identity.newClient(host, port)).run();
  }

  /// Performs the server handshake. Throws [TlsRejectedException] if either end rejects the other.
  public static TlsStream accept(SocketChannel channel, Identity identity) throws IOException {
    return new Handshake(channel, identity.newServer()).run();
  }

  private TlsStream run() throws IOException {
    try {
      negotiate();
      var certificates = engine.getSession().getPeerCertificates();
      return new TlsStream(channel, engine, PeerNames.of((X509Certificate) certificates[0]));
    } catch (TlsRejectedException e) {
      abort(() -> channel.write(TlsAlert.unexpected()));
      throw e;
    } catch (SSLException e) {
      abort(this::sendAlert);
      throw new TlsRejectedException(TlsRejection.of(e));
    } catch (SocketTimeoutException e) {
      throw refused(Detail.of("tls.timeout"));
    } catch (IOException e) {
      if (!engine.getUseClientMode()) {
        throw e; // a client that disconnects is not a rejection
      }
      throw refused(isAnswered ? Detail.of("tls.interrupted") : Detail.of("tls.unanswered"));
    }
  }

  private static TlsRejectedException refused(Detail detail) {
    return new TlsRejectedException(new TlsRejection(Reason.HANDSHAKE, detail));
  }

  private void negotiate() throws IOException {
    engine.beginHandshake();
    while (true) {
      switch (engine.getHandshakeStatus()) {
        case NEED_TASK -> runTasks(engine);
        case NEED_WRAP -> send();
        case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> unwrap(receive());
        case FINISHED, NOT_HANDSHAKING -> {
          return;
        }
      }
    }
  }

  static void runTasks(SSLEngine engine) {
    for (var task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
      task.run();
    }
  }

  private interface AlertSender {
    void send() throws IOException;
  }

  /// Sends a TLS alert and drains the input. Closing the socket with unread input would reset the
  /// connection, and the peer would lose the alert.
  private void abort(AlertSender alert) {
    try {
      alert.send();
      channel.shutdownOutput();
      deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(DRAIN_MILLIS);
      receive(new byte[DRAIN_BYTES], 0);
    } catch (IOException e) {
      // The connection is being closed anyway.
    }
  }

  private void sendAlert() throws IOException {
    while (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP && !engine.isOutboundDone()) {
      send();
    }
  }

  private void send() throws IOException {
    var record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(NOTHING, record);
    record.flip();
    while (record.hasRemaining()) {
      channel.write(record); // the channel is still in blocking mode
    }
  }

  private void unwrap(ByteBuffer record) throws IOException {
    while (record.hasRemaining()) {
      if (engine.unwrap(record, NOTHING).getStatus() != Status.OK) {
        throw new EOFException(); // the peer closed the session during the handshake
      }
      runTasks(engine);
    }
  }

  private ByteBuffer receive() throws IOException {
    var header = new byte[HEADER_BYTES];
    receive(header, 0);
    if (!TlsAlert.isRecord(header, 0, HEADER_BYTES)) {
      throw new TlsRejectedException(new TlsRejection(Reason.PLAINTEXT, Detail.of("tls.none")));
    }
    isAnswered = true;
    var length = ((header[3] & 0xff) << 8) | (header[4] & 0xff);
    if (length > MAX_RECORD_BYTES) {
      throw refused(Detail.of("tls.oversized"));
    }
    var record = new byte[HEADER_BYTES + length];
    System.arraycopy(header, 0, record, 0, HEADER_BYTES);
    receive(record, HEADER_BYTES);
    return ByteBuffer.wrap(record);
  }

  private void receive(byte[] bytes, int from) throws IOException {
    var socket = channel.socket();
    for (var next = from; next < bytes.length; ) {
      var leftMillis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
      if (leftMillis <= 0) {
        throw new SocketTimeoutException();
      }
      socket.setSoTimeout((int) leftMillis);
      var count = socket.getInputStream().read(bytes, next, bytes.length - next);
      if (count < 0) {
        throw new EOFException();
      }
      next += count;
    }
  }
}
