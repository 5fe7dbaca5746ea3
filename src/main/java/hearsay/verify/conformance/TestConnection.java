package hearsay.verify.conformance;

import hearsay.engine.protocol.PeerAddress;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import javax.net.ssl.SSLSocket;

/// A connection from the conformance suite to the node under test.
final class TestConnection implements Closeable {
  private static final long PAUSE_MILLIS = 3;

  /// The maximum number of bytes to read. A correct node writes far fewer bytes to a connection
  /// that a peer opened.
  private static final int MAX_ANSWER_BYTES = 4_096;

  private final Socket wire = new Socket();

  /// The TLS socket, or the plain TCP socket if TLS is disabled.
  private final Socket socket;

  private final Transcript transcript;
  private final Duration timeout;
  private final ByteArrayOutputStream answer = new ByteArrayOutputStream();

  static final class HandshakeTimeoutException extends IOException {
    private static final long serialVersionUID = 1L;

    HandshakeTimeoutException(SocketTimeoutException cause) {
      super(cause.getMessage(), cause);
    }
  }

  TestConnection(PeerAddress node, NodeUnderTest target, Transcript transcript) throws IOException {
    this.transcript = transcript;
    this.timeout = target.timeout();
    var identity = target.identity();
    try {
      wire.setTcpNoDelay(true); // keep separate writes in separate segments
      wire.connect(
          new InetSocketAddress(node.host(), node.port()), Math.toIntExact(timeout.toMillis()));
      socket =
          identity == null ? wire : encrypted(identity.newClient(wire, node.host(), node.port()));
    } catch (IOException e) {
      wire.close();
      throw e;
    }
  }

  private SSLSocket encrypted(SSLSocket fresh) throws IOException {
    fresh.setSoTimeout(Math.toIntExact(timeout.toMillis()));
    try {
      fresh.startHandshake();
    } catch (SocketTimeoutException e) {
      throw new HandshakeTimeoutException(e);
    }
    return fresh;
  }

  /// Returns this connection's local address. The node can send its replies to that address.
  InetAddress ownAddress() {
    return wire.getLocalAddress();
  }

  /// Sends all frames in a single write.
  void send(byte[]... frames) throws IOException {
    var all = new ByteArrayOutputStream();
    for (var frame : frames) {
      transcript.add(true, frame);
      all.writeBytes(frame);
    }
    socket.getOutputStream().write(all.toByteArray());
  }

  /// Sends a frame in pieces, pausing briefly at each offset in `cuts`. The offsets must ascend.
  void sendInPieces(byte[] frame, int... cuts) throws IOException, InterruptedException {
    transcript.add(true, frame);
    int from = 0;
    for (int to : cuts) {
      socket.getOutputStream().write(frame, from, to - from);
      Thread.sleep(PAUSE_MILLIS);
      from = to;
    }
    socket.getOutputStream().write(frame, from, frame.length - from);
  }

  void shutdownOutput() throws IOException {
    socket.shutdownOutput();
  }

  void reset() throws IOException {
    wire.setSoLinger(true, 0);
    wire.close();
  }

  void expectClosed() throws IOException {
    if (!isClosedWithin(timeout)) {
      throw CaseFailedException.timeout(
          "The node should have closed the connection, but it was still open after %d ms."
              .formatted(timeout.toMillis()));
    }
  }

  /// Returns the bytes that the node wrote before the time was up or it closed the connection.
  byte[] answerWithin(Duration limit) throws IOException {
    isClosedWithin(limit);
    return answer.toByteArray();
  }

  private boolean isClosedWithin(Duration limit) throws IOException {
    var buffer = new byte[256];
    var deadline = new Deadline(limit.toNanos());
    socket.setSoTimeout(Deadline.STEP_MILLIS);
    while (true) {
      try {
        int count = socket.getInputStream().read(buffer);
        if (count < 0 || answer.size() >= MAX_ANSWER_BYTES) {
          return true;
        }
        transcript.add(false, Arrays.copyOf(buffer, count));
        answer.write(buffer, 0, count);
      } catch (SocketTimeoutException e) {
        if (deadline.isOver()) {
          return false;
        }
      } catch (IOException e) {
        return true; // reset, because the node closed with unread input
      }
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
