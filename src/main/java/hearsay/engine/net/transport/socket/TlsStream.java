package hearsay.engine.net.transport.socket;

import hearsay.engine.net.tls.PeerNames;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;

/// An encrypted [ByteStream], created by a [Handshake]. Only partially read or written TLS records
/// are buffered, so idle connections use little memory. The stream handles TLS key updates, session
/// tickets and `close_notify` internally.
public final class TlsStream implements ByteStream {
  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
  private static final byte[] NONE = {};

  /// The maximum plaintext size of a TLS record (RFC 8446, section 5.1).
  private static final int RECORD_BYTES = 1 << 14;

  private final SocketChannel channel;
  private final SSLEngine engine;
  private final PeerNames peer;

  private byte[] partialRecord = NONE;

  private ByteBuffer pendingRecords = NOTHING;

  /// The number of plaintext bytes contained in [#pendingRecords].
  private int pendingPlainBytes;

  TlsStream(SocketChannel channel, SSLEngine engine, PeerNames peer) {
    this.channel = channel;
    this.engine = engine;
    this.peer = peer;
  }

  @Override
  public SocketChannel channel() {
    return channel;
  }

  @Override
  public PeerNames peer() {
    return peer;
  }

  /// Reads ciphertext into the second half of the buffer and decrypts it into the first half.
  @Override
  public synchronized int read(ByteBuffer buffer) throws IOException {
    var capacity = buffer.remaining() / 2;
    var encrypted = buffer.slice(buffer.position() + capacity, capacity).put(partialRecord);
    var count = channel.read(encrypted);
    encrypted.flip();
    var plain = buffer.limit(buffer.position() + capacity);
    var start = plain.position();
    decrypt(encrypted, plain);
    partialRecord = encrypted.hasRemaining() ? new byte[encrypted.remaining()] : NONE;
    encrypted.get(partialRecord);
    var length = plain.position() - start;
    return length == 0 && (count < 0 || isEnded()) ? -1 : length;
  }

  private void decrypt(ByteBuffer from, ByteBuffer to) throws IOException {
    SSLEngineResult result;
    do {
      result = engine.unwrap(from, to);
      Handshake.runTasks(engine);
      if (result.getHandshakeStatus() == HandshakeStatus.NEED_WRAP
          && !pendingRecords.hasRemaining()) {
        // If a write were pending, the next write would carry this reply instead.
        pendingRecords = encrypt(NOTHING);
        channel.write(pendingRecords);
      }
    } while (result.getStatus() == Status.OK);
  }

  @Override
  public synchronized boolean isEnded() {
    return engine.isInboundDone();
  }

  @Override
  public synchronized void write(ByteBuffer bytes) throws IOException {
    while (true) {
      if (pendingRecords.hasRemaining()) {
        channel.write(pendingRecords);
      }
      if (pendingRecords.hasRemaining()) {
        return;
      }
      bytes.position(bytes.position() + pendingPlainBytes);
      pendingPlainBytes = 0;
      pendingRecords = NOTHING;
      if (!bytes.hasRemaining()) {
        return;
      }
      var left = bytes.duplicate();
      pendingRecords = encrypt(left);
      pendingPlainBytes = left.position() - bytes.position();
    }
  }

  /// Encrypts the bytes into TLS records. The result starts with any pending TLS control messages.
  private ByteBuffer encrypt(ByteBuffer bytes) throws IOException {
    var recordBytes = engine.getSession().getPacketBufferSize();
    var to = ByteBuffer.allocate(recordBytes * (1 + bytes.remaining() / RECORD_BYTES));
    do {
      var result = engine.wrap(bytes, to);
      if (result.getStatus() == Status.CLOSED && bytes.hasRemaining()) {
        throw new EOFException("the peer closed the TLS session");
      }
    } while (bytes.hasRemaining() && to.remaining() >= recordBytes);
    return to.flip();
  }

  /// Sends `close_notify`, so that the peer can distinguish a clean close from truncation.
  @Override
  public synchronized void closeOutbound() {
    try {
      engine.closeOutbound();
      if (!pendingRecords.hasRemaining()) {
        channel.write(encrypt(NOTHING));
      }
    } catch (IOException e) {
      // The peer has already closed the connection.
    }
  }
}
