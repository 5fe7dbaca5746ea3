package hearsay.verify.conformance;

import hearsay.engine.net.tls.Identity;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.FrameDecoder;
import hearsay.engine.protocol.MalformedFrameException;
import hearsay.engine.protocol.PeerAddress;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A fake peer that listens on its own port and queues the frames that the node sends to it.
final class FakePeer implements Closeable {
  private static final int BUFFER_BYTES = 64 * 1024;

  /// The capacity of the queue of received frames. No case needs this many frames.
  private static final int MAX_RECEIVED = 10_000;

  private final ServerSocket server;
  private final PeerAddress address;
  private final @Nullable Identity identity;
  private final Transcript transcript;
  private final BlockingQueue<Frame> received = new LinkedBlockingQueue<>(MAX_RECEIVED);
  private final Set<Socket> accepted = ConcurrentHashMap.newKeySet();
  private volatile @Nullable PeerAddress sender;
  private volatile @Nullable String decodeError;

  /// Listens on a local address that the node can reach. A null identity disables TLS.
  FakePeer(InetAddress own, @Nullable Identity identity, Transcript transcript) throws IOException {
    this.identity = identity;
    this.transcript = transcript;
    server = new ServerSocket(0, 0, own);
    address = new PeerAddress(own.getHostAddress(), server.getLocalPort());
    Thread.ofVirtual().start(this::accept);
  }

  PeerAddress address() {
    return address;
  }

  /// Returns the sender address of the last frame, or throws [CaseFailedException] if none arrived.
  PeerAddress lastSender() {
    var last = sender;
    if (last == null) {
      throw new CaseFailedException("The node never sent a message to this peer.");
    }
    return last;
  }

  /// Returns the next frame from the node, or null on timeout.
  ///
  /// Throws [CaseFailedException] if the node sent a malformed frame.
  @Nullable Frame next(long timeoutNanos) throws InterruptedException {
    var frame = received.poll(Math.max(0, timeoutNanos), TimeUnit.NANOSECONDS);
    if (frame == null && decodeError != null) {
      throw new CaseFailedException("The node sent a malformed frame: " + decodeError);
    }
    return frame;
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        var socket = server.accept();
        accepted.add(socket);
        Thread.ofVirtual().start(() -> read(socket));
      } catch (IOException e) {
        return; // closed at the end of the case
      }
    }
  }

  private void read(Socket wire) {
    var decoder = new FrameDecoder();
    var buffer = new byte[BUFFER_BYTES];
    try (var socket = identity == null ? wire : identity.newServer(wire)) {
      var in = socket.getInputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        try {
          decoder.feed(buffer, 0, count, this::take);
        } catch (MalformedFrameException e) {
          transcript.add(false, Arrays.copyOf(buffer, count));
          decodeError = e.getMessage();
          return;
        }
      }
    } catch (IOException e) {
      // The node may drop the connection at any time.
    } finally {
      accepted.remove(wire);
    }
  }

  private void take(Frame frame) {
    transcript.add(false, Codec.encode(frame));
    sender = frame.sender();
    received.offer(frame);
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (var socket : accepted) {
      socket.close();
    }
  }
}
