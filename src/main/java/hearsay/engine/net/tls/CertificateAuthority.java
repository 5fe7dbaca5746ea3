package hearsay.engine.net.tls;

import static hearsay.base.contract.Contract.require;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// A minimal certificate authority (CA) for classrooms and tests. It issues P-256 certificates (RFC
/// 5280). Only the teacher may hold its private key, which can be used to impersonate any node.
public final class CertificateAuthority {
  private static final byte[] ECDSA_WITH_SHA256 =
      Der.sequence(Der.identifier("1.2.840.10045.4.3.2"));

  /// The bit length of the P-256 curve's order. No other curve in the JDK has this length.
  private static final int CURVE_BITS = 256;

  private static final String SUBJECT_KEY = "2.5.29.14";
  private static final String KEY_USAGE = "2.5.29.15";
  private static final String ALTERNATIVE_NAMES = "2.5.29.17";
  private static final String BASIC_CONSTRAINTS = "2.5.29.19";
  private static final String AUTHORITY_KEY = "2.5.29.35";

  /// How far certificates are backdated, to tolerate clock skew between machines.
  private static final Duration BACKDATING = Duration.ofHours(1);

  /// Loopback names that are added to every certificate but accepted only on local connections.
  private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "::1");

  private final X509Certificate certificate;
  private final PrivateKey key;

  public record Issued(X509Certificate certificate, PrivateKey key) {
    /// Creates `tls.crt` and `tls.key` (readable only by its owner). Fails if either file exists.
    public void write(Path directory) throws IOException {
      Pem.write(directory.resolve("tls.key"), key);
      Pem.write(directory.resolve("tls.crt"), certificate);
    }

    @Override
    public String toString() {
      return "Issued[" + PeerNames.of(certificate).name() + "]";
    }
  }

  private CertificateAuthority(X509Certificate certificate, PrivateKey key) {
    this.certificate = certificate;
    this.key = key;
  }

  public static CertificateAuthority create(Duration lifetime) {
    require(lifetime.isPositive(), "the lifetime must be positive");
    var pair = newKeyPair();
    // Issuers are looked up by name, so each CA needs a unique one.
    var name = Der.name("Hearsay authority " + Long.toHexString(new SecureRandom().nextLong()));
    var now = Instant.now();
    var body =
        body(
            newSerial(),
            name,
            validity(now.minus(BACKDATING), now.plus(lifetime)),
            name,
            pair.getPublic(),
            critical(BASIC_CONSTRAINTS, Der.sequence(Der.booleanTrue())),
            critical(KEY_USAGE, Der.bits(1, new byte[] {0x06})), // keyCertSign, cRLSign
            extension(SUBJECT_KEY, Der.octets(fingerprint(pair.getPublic()))));
    return new CertificateAuthority(signed(body, pair.getPrivate()), pair.getPrivate());
  }

  public static CertificateAuthority read(Path directory) throws IOException {
    var certificateFile = directory.resolve("ca.crt");
    var keyFile = directory.resolve("ca.key");
    var certificate = Pem.certificates(certificateFile, Pem.bytes(certificateFile)).getFirst();
    return new CertificateAuthority(certificate, Pem.key(keyFile, Pem.bytes(keyFile), "EC"));
  }

  /// Creates `ca.crt` and `ca.key` (readable only by its owner). Fails if either file exists.
  public void write(Path directory) throws IOException {
    Pem.write(directory.resolve("ca.key"), key);
    Pem.write(directory.resolve("ca.crt"), certificate);
  }

  public X509Certificate certificate() {
    return certificate;
  }

  /// Issues a key and a certificate that is valid for loopback and for `hosts`. Each host is a DNS
  /// name, a `*.` wildcard or an IP address.
  public Issued issue(List<String> hosts, Duration lifetime) {
    var now = Instant.now();
    return issue(hosts, now.minus(BACKDATING), now.plus(lifetime));
  }

  Issued issue(List<String> hosts, Instant from, Instant until) {
    var pair = newKeyPair();
    var serial = newSerial();
    return new Issued(certify(pair.getPublic(), serial, hosts, from, until), pair.getPrivate());
  }

  /// Issues a certificate for an existing public key. The serial number must be positive and
  /// unique.
  public X509Certificate certify(
      PublicKey owner, BigInteger serial, List<String> hosts, Duration lifetime) {
    var now = Instant.now();
    return certify(owner, serial, hosts, now.minus(BACKDATING), now.plus(lifetime));
  }

  private X509Certificate certify(
      PublicKey owner, BigInteger serial, List<String> hosts, Instant from, Instant until) {
    require(!hosts.isEmpty(), "at least one host is required");
    var names = Stream.concat(hosts.stream(), LOOPBACK.stream()).distinct();
    var body =
        body(
            serial,
            certificate.getSubjectX500Principal().getEncoded(),
            validity(from, until),
            Der.name(hosts.getFirst()),
            owner,
            critical(BASIC_CONSTRAINTS, Der.sequence()),
            critical(KEY_USAGE, Der.bits(7, new byte[] {(byte) 0x80})), // digitalSignature
            extension(SUBJECT_KEY, Der.octets(fingerprint(owner))),
            extension(
                AUTHORITY_KEY,
                Der.sequence(Der.value(0x80, fingerprint(certificate.getPublicKey())))),
            extension(
                ALTERNATIVE_NAMES,
                Der.sequence(names.map(CertificateAuthority::alternative).toArray(byte[][]::new))));
    return signed(body, key);
  }

  private static byte[] alternative(String host) {
    return PeerNames.literal(host)
        .map(address -> Der.value(0x87, address.getAddress()))
        .orElseGet(() -> Der.value(0x82, host.getBytes(StandardCharsets.US_ASCII)));
  }

  private static byte[] validity(Instant from, Instant until) {
    return Der.sequence(Der.time(from), Der.time(until));
  }

  private static byte[] body(
      BigInteger serial,
      byte[] issuer,
      byte[] validity,
      byte[] subject,
      PublicKey key,
      byte[]... extensions) {
    var version = Der.value(0xa0, Der.integer(BigInteger.TWO)); // X.509 v3 is encoded as 2
    return Der.sequence(
        version,
        Der.integer(serial),
        ECDSA_WITH_SHA256,
        issuer,
        validity,
        subject,
        key.getEncoded(),
        Der.value(0xa3, Der.sequence(extensions)));
  }

  private static byte[] extension(String identifier, byte[] value) {
    return Der.sequence(Der.identifier(identifier), Der.octets(value));
  }

  private static byte[] critical(String identifier, byte[] value) {
    return Der.sequence(Der.identifier(identifier), Der.booleanTrue(), Der.octets(value));
  }

  private static BigInteger newSerial() {
    return new BigInteger(127, new SecureRandom()).setBit(126);
  }

  public static KeyPair newKeyPair() {
    try {
      var generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK does not support P-256", e);
    }
  }

  private static byte[] fingerprint(PublicKey key) {
    try {
      return MessageDigest.getInstance("SHA-1").digest(key.getEncoded()); // only an identifier
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK does not support SHA-1", e);
    }
  }

  private static X509Certificate signed(byte[] body, PrivateKey key) {
    try {
      var signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(key);
      signature.update(body);
      var whole = Der.sequence(body, ECDSA_WITH_SHA256, Der.bits(0, signature.sign()));
      return read(whole);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the certificate is malformed", e);
    }
  }

  public static X509Certificate read(byte[] der) throws CertificateException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
  }

  /// Decodes a DER public key, which must be on the P-256 curve.
  public static PublicKey readKey(byte[] der) throws InvalidKeySpecException {
    try {
      var found =
          (ECPublicKey) KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(der));
      if (found.getParams().getOrder().bitLength() != CURVE_BITS) {
        throw new InvalidKeySpecException("the key uses an unsupported curve");
      }
      return found;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("the JDK does not support elliptic curves", e);
    }
  }
}
