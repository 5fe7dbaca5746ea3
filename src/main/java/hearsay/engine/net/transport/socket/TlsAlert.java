package hearsay.engine.net.transport.socket;

import java.nio.ByteBuffer;

/// Helpers for detecting that only one end of a connection uses TLS. Unlike any Hearsay frame, a
/// TLS record starts with a content type and major version 3 (RFC 8446, section 5.1).
public final class TlsAlert {
  private static final int CHANGE_CIPHER_SPEC = 20;
  private static final int ALERT = 21;
  private static final int APPLICATION_DATA = 23;

  private TlsAlert() {}

  public static ByteBuffer unexpected() {
    return ByteBuffer.wrap(new byte[] {ALERT, 3, 3, 0, 2, 2, 10});
  }

  public static boolean isRecord(byte[] bytes, int offset, int count) {
    return count >= 2
        && bytes[offset] >= CHANGE_CIPHER_SPEC
        && bytes[offset] <= APPLICATION_DATA
        && bytes[offset + 1] == 3;
  }
}
