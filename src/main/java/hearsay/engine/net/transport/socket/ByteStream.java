package hearsay.engine.net.transport.socket;

import hearsay.engine.net.tls.PeerNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/// A connection's plaintext or TLS byte stream. Its methods block only on a blocking channel.
public interface ByteStream {
  SocketChannel channel();

  /// Returns the names in the peer's certificate, or null without TLS.
  @Nullable PeerNames peer();

  /// Reads into an empty, array-backed buffer. Returns the byte count, or -1 at the end of stream.
  int read(ByteBuffer buffer) throws IOException;

  /// Returns whether the peer has sent a TLS `close_notify`; the socket may still be open.
  boolean isEnded();

  /// Writes as many bytes as the socket accepts. The next call must start with any unwritten bytes.
  void write(ByteBuffer bytes) throws IOException;

  /// Sends `close_notify` if the stream uses TLS and can do so without blocking.
  void closeOutbound();
}
