package hearsay.engine.net.tls;

import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import hearsay.engine.net.tls.TlsRejection.Reason;
import hearsay.engine.net.tls.TlsRejection.UntrustedCertificateException;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXReason;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Trust manager that checks the certificate chain, revocation and the server's host name, and
/// gives a user-facing reason for each rejection.
final class ClusterTrustManager extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager delegate;

  /// Tests a certificate's serial number. The result is false if the certificate is revoked.
  private final Predicate<BigInteger> members;

  ClusterTrustManager(List<X509Certificate> authorities, Predicate<BigInteger> members)
      throws GeneralSecurityException {
    this.members = members;
    var store = KeyStore.getInstance("PKCS12");
    try {
      store.load(null, null);
    } catch (IOException e) {
      throw new GeneralSecurityException("cannot create a key store", e);
    }
    for (var i = 0; i < authorities.size(); i++) {
      store.setCertificateEntry(Integer.toString(i), authorities.get(i));
    }
    var factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    delegate =
        Arrays.stream(factory.getTrustManagers())
            .filter(X509ExtendedTrustManager.class::isInstance)
            .map(X509ExtendedTrustManager.class::cast)
            .findFirst()
            .orElseThrow(() -> new GeneralSecurityException("no X.509 trust manager is available"));
  }

  private interface ChainCheck {
    void run() throws CertificateException;
  }

  private void check(X509Certificate[] chain, ChainCheck check) throws CertificateException {
    checkTime(chain[0]); // PKIX skips this check for a trust anchor
    try {
      check.run();
    } catch (CertificateException e) {
      for (var certificate : chain) {
        checkTime(certificate);
      }
      if (!isUnknownAuthority(e)) {
        var cause = e.getCause() instanceof CertPathValidatorException invalid ? invalid : e;
        throw new UntrustedCertificateException(
            Reason.HANDSHAKE,
            "its certificate is not valid: "
                + Printable.shortened(String.valueOf(cause.getMessage())));
      }
      var issuer = chain[chain.length - 1].getIssuerX500Principal().getName();
      throw new UntrustedCertificateException(
          Reason.AUTHORITY,
          "its certificate was issued by an untrusted CA: " + Printable.shortened(issuer));
    }
    if (!members.test(chain[0].getSerialNumber())) {
      throw new UntrustedCertificateException(Reason.WITHDRAWN, Detail.of("certificate.withdrawn"));
    }
  }

  /// Returns whether the failure was caused by an untrusted CA. An invalid signature counts too,
  /// because it indicates an untrusted CA that has the same name as a trusted CA.
  private static boolean isUnknownAuthority(CertificateException failure) {
    return failure.getCause() instanceof CertPathBuilderException
        || (failure.getCause() instanceof CertPathValidatorException invalid
            && (invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR
                || invalid.getReason() == BasicReason.INVALID_SIGNATURE));
  }

  private static void checkTime(X509Certificate certificate) throws UntrustedCertificateException {
    try {
      certificate.checkValidity();
    } catch (CertificateExpiredException e) {
      throw new UntrustedCertificateException(
          Reason.EXPIRED, "its certificate expired on " + certificate.getNotAfter().toInstant());
    } catch (CertificateNotYetValidException e) {
      throw new UntrustedCertificateException(
          Reason.EXPIRED,
          "its certificate is not valid until %s"
              .formatted(certificate.getNotBefore().toInstant()));
    }
  }

  private static void checkName(X509Certificate[] chain, @Nullable String host)
      throws CertificateException {
    var names = PeerNames.of(chain[0]);
    if (host == null || !names.covers(host, true)) {
      throw new UntrustedCertificateException(
          Reason.NAME, Detail.of("certificate.other", names.name(), String.valueOf(host)));
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    check(chain, () -> delegate.checkServerTrusted(chain, authType, engine));
    checkName(chain, engine.getPeerHost());
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    check(chain, () -> delegate.checkClientTrusted(chain, authType, engine));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    check(chain, () -> delegate.checkClientTrusted(chain, authType, socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    check(chain, () -> delegate.checkServerTrusted(chain, authType, socket));
    var session = socket instanceof SSLSocket tls ? tls.getHandshakeSession() : null;
    checkName(chain, session == null ? null : session.getPeerHost());
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    check(chain, () -> delegate.checkClientTrusted(chain, authType));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    checkName(chain, null);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return delegate.getAcceptedIssuers();
  }
}
