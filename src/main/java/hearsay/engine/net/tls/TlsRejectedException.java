package hearsay.engine.net.tls;

import java.io.IOException;

/// A connection failure caused by either end rejecting the TLS handshake.
public final class TlsRejectedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final transient TlsRejection refusal;

  public TlsRejectedException(TlsRejection refusal) {
    super(refusal.detail().toString());
    this.refusal = refusal;
  }

  public TlsRejection refusal() {
    return refusal;
  }
}
