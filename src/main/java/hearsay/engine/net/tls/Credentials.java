package hearsay.engine.net.tls;

import hearsay.base.text.Texts;
import hearsay.engine.net.tls.CertificateAuthority.Issued;
import hearsay.engine.net.tls.TlsRejection.UntrustedCertificateException;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/// A validated SSL context for both clients and servers, paired with its certificate's names.
record Credentials(SSLContext context, PeerNames names) {
  private static final Texts TEXTS = Texts.of(Credentials.class);
  private static final String ANY_USAGE = "2.5.29.37.0";
  private static final List<String> SERVER_AND_CLIENT_AUTH =
      List.of("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
  private static final PSSParameterSpec DEFAULT_PSS =
      new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1);

  /// A session timeout that disables session tickets by exceeding their maximum lifetime of seven
  /// days (RFC 8446, section 4.6.1). A ticket would let a client resume a session without a
  /// certificate check. Also, closing a socket that holds an unread ticket causes a TCP reset.
  private static final int NO_TICKETS_SECONDS = 8 * 24 * 60 * 60;

  @SuppressWarnings("ArrayRecordComponent") // compared by fingerprint
  record Content(byte[] certificate, byte[] key, byte[] authority) {
    static Content read(TlsFiles files) throws IOException {
      return new Content(
          Pem.bytes(files.certificate()), Pem.bytes(files.key()), Pem.bytes(files.authority()));
    }

    /// Returns a hash that detects file changes without revealing the key.
    byte[] fingerprint() {
      try {
        var digest = MessageDigest.getInstance("SHA-256");
        digest.update(certificate);
        digest.update(key);
        return digest.digest(authority);
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("the JDK does not support SHA-256", e);
      }
    }

    @Override
    public String toString() {
      return "Content[not shown]";
    }
  }

  /// Parses and validates the PEM files.
  ///
  /// @param members accepts the serial numbers of certificates that are not revoked
  /// @throws IOException with a user-facing message if a file is invalid or the files do not match
  static Credentials of(TlsFiles files, Content content, Predicate<BigInteger> members)
      throws IOException {
    var chain =
        Pem.certificates(files.certificate(), content.certificate())
            .toArray(X509Certificate[]::new);
    var publicKey = chain[0].getPublicKey();
    var key = Pem.key(files.key(), content.key(), publicKey.getAlgorithm());
    var authorities = Pem.certificates(files.authority(), content.authority());
    try {
      if (!isKeyPair(key, publicKey)) {
        throw new IOException(TEXTS.get("key.other", files.key(), files.certificate()));
      }
      var trust = new ClusterTrustManager(authorities, members);
      checkOwn(files, chain, trust);
      return new Credentials(
          context(trust, new SingleKeyManager(chain, key)), PeerNames.of(chain[0]));
    } catch (GeneralSecurityException e) {
      throw new IOException(TEXTS.get("certificate.unsupported", files.certificate()), e);
    }
  }

  static Credentials of(Issued own, X509Certificate authority, Predicate<BigInteger> members) {
    try {
      var trust = new ClusterTrustManager(List.of(authority), members);
      var chain = new X509Certificate[] {own.certificate()};
      return new Credentials(
          context(trust, new SingleKeyManager(chain, own.key())), PeerNames.of(own.certificate()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the generated certificate is unusable", e);
    }
  }

  static SSLContext context(TrustManager trust, KeyManager... own) throws GeneralSecurityException {
    var context = SSLContext.getInstance("TLSv1.3");
    context.init(own, new TrustManager[] {trust}, new SecureRandom());
    context.getServerSessionContext().setSessionTimeout(NO_TICKETS_SECONDS);
    context.getClientSessionContext().setSessionTimeout(NO_TICKETS_SECONDS);
    return context;
  }

  /// Checks this node's own certificate. Throws if peers that trust the same CAs as this node would
  /// reject the certificate.
  private static void checkOwn(TlsFiles files, X509Certificate[] chain, ClusterTrustManager trust)
      throws IOException, GeneralSecurityException {
    var usages = chain[0].getExtendedKeyUsage();
    if (usages != null
        && !usages.contains(ANY_USAGE)
        && !usages.containsAll(SERVER_AND_CLIENT_AUTH)) {
      throw new IOException(TEXTS.get("certificate.usage", files.certificate()));
    }
    try {
      trust.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
    } catch (UntrustedCertificateException e) {
      throw new IOException(
          TEXTS.get(
              "certificate.untrusted",
              files.certificate(),
              files.authority(),
              String.valueOf(e.getMessage())));
    }
  }

  private static boolean isKeyPair(PrivateKey key, PublicKey publicKey)
      throws GeneralSecurityException {
    var algorithm =
        switch (key.getAlgorithm()) {
          case "EC" -> "SHA256withECDSA";
          case "RSA" -> "SHA256withRSA";
          default -> key.getAlgorithm();
        };
    var sample = new byte[] {1, 2, 3};
    var signature = Signature.getInstance(algorithm);
    if (algorithm.equals("RSASSA-PSS") && key instanceof RSAKey rsa) {
      signature.setParameter(Objects.requireNonNullElse(rsa.getParams(), DEFAULT_PSS));
    }
    signature.initSign(key);
    signature.update(sample);
    var signed = signature.sign();
    signature.initVerify(publicKey);
    signature.update(sample);
    try {
      return signature.verify(signed);
    } catch (SignatureException e) {
      return false; // the keys differ in size
    }
  }
}
