package hearsay.engine.net.transport;

import hearsay.base.text.Detail;
import hearsay.engine.net.tls.TlsRejectedException;
import hearsay.engine.net.tls.TlsRejection.Reason;
import hearsay.engine.net.transport.socket.Handshake;
import hearsay.engine.net.transport.socket.PlainStream;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One attempt to connect to a peer, run on its own virtual thread.
final class Dial implements Runnable {
  static final int CONNECT_TIMEOUT_MILLIS = 2_000;

  /// The connect timeout that applies while other attempts are queued. It is short so that attempts
  /// to reach fake addresses cannot hold up attempts to reach real peers.
  static final int CONGESTED_TIMEOUT_MILLIS = 300;

  static final int MAX_ADDRESSES = 4;

  /// The size of the socket's send buffer. It is small so that a stalled peer is detected before
  /// the kernel has buffered megabytes of outdated messages.
  static final int SEND_BUFFER_BYTES = 64 * 1024;

  private final PeerAddress peer;
  private final PeerLink link;
  private final OutgoingLinks links;
  private volatile boolean isCancelled;
  private volatile @Nullable SocketChannel opened;

  /// Whether the `PeerLink` owns the connection. Accessed only by this connection attempt's thread.
  private boolean isHandedOver;

  Dial(PeerAddress peer, PeerLink link, OutgoingLinks links) {
    this.peer = peer;
    this.link = link;
    this.links = links;
  }

  /// Cancels the attempt and closes its socket. Thread-safe.
  void cancel() {
    isCancelled = true;
    closeQuietly();
  }

  @Override
  public void run() {
    if (links.needsPacing(peer)) {
      DialPacer.SHARED.run(this::queue);
    } else {
      queue();
    }
  }

  private void queue() {
    if (!links.lane(links.priority(link)).run(this::dial)) {
      link.dialDropped(this);
    }
  }

  private void dial() {
    if (isCancelled) {
      return;
    }
    try {
      connectAndHandOver();
    } catch (TlsRejectedException e) {
      links.observer().tlsRejected(e.refusal().reason());
      link.dialFailed(this, e.refusal().detail(), e.refusal().reason() != Reason.HANDSHAKE);
    } catch (Throwable e) {
      // Running out of memory or file descriptors can raise an Error. The link must still be
      // notified, or it would wait for this dial forever.
      link.dialFailed(
          this, e instanceof DialException known ? known.reason : Detail.messageOf(e), false);
    }
  }

  private void connectAndHandOver() throws IOException {
    var hasSlot = false;
    try {
      var connection = connect();
      hasSlot = links.acquireSlot(() -> isCancelled);
      if (hasSlot) {
        link.dialSucceeded(this, connection);
      }
    } finally {
      if (!isHandedOver) {
        closeQuietly();
        if (hasSlot) {
          links.releaseSlot();
        }
      }
    }
  }

  /// Records that the `PeerLink` now owns the connection and is responsible for freeing its slot in
  /// the connection pool.
  void handedOver() {
    isHandedOver = true;
  }

  private OutgoingConnection connect() throws IOException {
    IOException failure = new DialException(Detail.of("host.unknown"));
    for (var host : addresses()) {
      try {
        return connect(host);
      } catch (IOException e) {
        closeQuietly();
        failure = e;
      }
    }
    throw failure;
  }

  private List<InetAddress> addresses() {
    try {
      return Arrays.stream(InetAddress.getAllByName(peer.host())).limit(MAX_ADDRESSES).toList();
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  /// Connects to the host, letting the OS pick the local port. Binding a port explicitly takes
  /// milliseconds when thousands of ports are in use.
  private OutgoingConnection connect(InetAddress host) throws IOException {
    var channel = SocketChannel.open();
    opened = channel;
    if (isCancelled) {
      throw new DialException(Detail.of("cancelled"));
    }
    prepare(channel);
    var number = connectNumbered(channel, new InetSocketAddress(host, peer.port()));
    var identity = links.own().identity();
    var stream =
        identity == null
            ? new PlainStream(channel)
            : Handshake.dial(channel, identity, peer.host(), peer.port());
    channel.configureBlocking(false);
    return new OutgoingConnection(number, stream, peer, links);
  }

  /// Disables Nagle's algorithm, because that algorithm can delay a frame by 40 ms.
  static void prepare(SocketChannel channel) throws IOException {
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    channel.setOption(StandardSocketOptions.SO_SNDBUF, SEND_BUFFER_BYTES);
  }

  private long connectNumbered(SocketChannel channel, InetSocketAddress address)
      throws IOException {
    var entry = ConnectionNumbers.SHARED.beginDial(peer.port());
    try {
      var isCongested = links.lane(links.priority(link)).isCongested();
      channel
          .socket()
          .connect(address, isCongested ? CONGESTED_TIMEOUT_MILLIS : CONNECT_TIMEOUT_MILLIS);
      var local = (InetSocketAddress) channel.getLocalAddress();
      rejectSelfConnection(local, (InetSocketAddress) channel.getRemoteAddress());
      if (!ConnectionNumbers.SHARED.register(entry, local.getPort())) {
        throw new DialException(Detail.of("listener.closed"));
      }
      return entry.number();
    } catch (Throwable e) {
      ConnectionNumbers.SHARED.withdraw(entry);
      throw e;
    }
  }

  private void rejectSelfConnection(InetSocketAddress local, InetSocketAddress remote)
      throws IOException {
    if (local.equals(remote)) {
      throw new DialException(Detail.of("nobody_listens"));
    }
    if (links.own().isReachedBy(local, remote)) {
      links.receiver().aliasFound(peer, links.own().address());
      throw new DialException(Detail.of("itself"));
    }
  }

  private void closeQuietly() {
    var channel = opened;
    if (channel != null) {
      OutgoingConnection.closeQuietly(channel);
    }
  }

  private static final class DialException extends IOException {
    private static final long serialVersionUID = 1;

    private final transient Detail reason;

    DialException(Detail reason) {
      this.reason = reason;
    }
  }
}
