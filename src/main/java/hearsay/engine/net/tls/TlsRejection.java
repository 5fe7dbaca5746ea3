package hearsay.engine.net.tls;

import hearsay.base.text.Detail;
import hearsay.base.text.LegacyDetails;
import hearsay.base.text.Printable;
import java.security.cert.CertificateException;
import java.util.Objects;
import javax.net.ssl.SSLException;

/// The reason why a TLS connection was rejected. `text` is a user-facing message about the peer.
public record TlsRejection(Reason reason, String text) {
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

    private final Reason reason;

    UntrustedCertificateException(Reason reason, String text) {
      super(text);
      this.reason = reason;
    }
  }

  /// Returns the user-facing text, in translatable form if it is a known message.
  public Detail detail() {
    return LegacyDetails.parse(text);
  }

  public static TlsRejection of(SSLException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof UntrustedCertificateException untrusted) {
        return new TlsRejection(untrusted.reason, String.valueOf(untrusted.getMessage()));
      }
    }
    var message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    var alertAt = message.indexOf(ALERT);
    if (alertAt >= 0) {
      var alert = message.substring(alertAt + ALERT.length()).replace('_', ' ');
      return alert.equals("unexpected message")
          ? new TlsRejection(Reason.PLAINTEXT, "it does not encrypt")
          : new TlsRejection(Reason.BY_PEER, "the peer rejected this node: " + alert);
    }
    return message.contains("Empty client certificate")
        ? new TlsRejection(Reason.NO_CERTIFICATE, "the peer did not present a certificate")
        : new TlsRejection(
            Reason.HANDSHAKE, "TLS 1.3 handshake failed: " + Printable.shortened(message));
  }
}
