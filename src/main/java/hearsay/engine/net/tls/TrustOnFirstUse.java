package hearsay.engine.net.tls;

import java.math.BigInteger;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// A trust policy for a TLS client that has no certificate. The client trusts only the key of the
/// first server that it connects to. Callers must verify [#serverKey] before they use any response.
/// Thread-safe.
public final class TrustOnFirstUse {
  private final PinningTrustManager trust = new PinningTrustManager();
  private final Identity identity;

  public TrustOnFirstUse() {
    var nobody = new PeerNames("nobody", Set.of(), Set.of(), Instant.MAX, BigInteger.ZERO);
    try {
      identity = new Identity(new Credentials(Credentials.context(trust), nobody));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK does not support TLS 1.3", e);
    }
  }

  public Identity identity() {
    return identity;
  }

  /// Returns the server's DER-encoded public key, or an empty array before the first connection.
  public byte[] serverKey() {
    return trust.key().clone();
  }

  private static final class PinningTrustManager extends X509ExtendedTrustManager {
    private byte @Nullable [] key;

    synchronized byte[] key() {
      return key == null ? new byte[0] : key;
    }

    private synchronized void pinOrVerify(X509Certificate[] chain) throws CertificateException {
      var shown = chain[0].getPublicKey().getEncoded();
      if (key == null) {
        key = shown;
      } else if (!Arrays.equals(key, shown)) {
        throw new CertificateException("the server's key has changed since the first connection");
      }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
        throws CertificateException {
      pinOrVerify(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
        throws CertificateException {
      pinOrVerify(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      pinOrVerify(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
        throws CertificateException {
      checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
        throws CertificateException {
      checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      throw new CertificateException("incoming connections are not supported");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
