package hearsay.engine.net.tls;

import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import java.security.cert.CertificateException;
import java.util.Objects;
import javax.net.ssl.SSLException;

/// The reason why a TLS connection was rejected. `detail` is a user-facing message about the peer.
public record TlsRejection(Reason reason, Detail detail) {
  /// The text that appears in the message of an [SSLException] if the peer sent a TLS alert.
  private static final String ALERT = "Received fatal alert: ";

  public enum Reason {
    /// The peer's certificate was issued by an untrusted CA.
    AUTHORITY,
    /// The peer's certificate has expired or is not yet valid.
    EXPIRED,
    /// The peer's certificate was revoked.
    WITHDRAWN,
    /// The peer's certificate is not valid for the host that the peer advertised or was dialled at.
    NAME,
    NO_CERTIFICATE,
    /// Only one end of the connection uses TLS.
    PLAINTEXT,
    /// The peer rejected this node.
    BY_PEER,
    /// A handshake failure that has no more specific reason.
    HANDSHAKE;

    /// Returns the name of the protocol violation that is reported for this rejection reason.
    public String rule() {
      return "TLS_" + name();
    }
  }

  static final class UntrustedCertificateException extends CertificateException {
    private static final long serialVersionUID = 1L;

    private final transient TlsRejection rejection;

    UntrustedCertificateException(Reason reason, Detail detail) {
      super(detail.toString());
      rejection = new TlsRejection(reason, detail);
    }

    UntrustedCertificateException(Reason reason, String text) {
      this(reason, Detail.literal(text));
    }
  }

  public static TlsRejection of(SSLException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof UntrustedCertificateException untrusted) {
        return untrusted.rejection;
      }
    }
    var message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    var alertAt = message.indexOf(ALERT);
    if (alertAt >= 0) {
      var alert = message.substring(alertAt + ALERT.length()).replace('_', ' ');
      return alert.equals("unexpected message")
          ? new TlsRejection(Reason.PLAINTEXT, Detail.of("tls.none"))
          : new TlsRejection(
              Reason.BY_PEER, Detail.literal("the peer rejected this node: " + alert));
    }
    return message.contains("Empty client certificate")
        ? new TlsRejection(
            Reason.NO_CERTIFICATE, Detail.literal("the peer did not present a certificate"))
        : new TlsRejection(
            Reason.HANDSHAKE,
            Detail.literal("TLS 1.3 handshake failed: " + Printable.shortened(message)));
  }
}
