package hearsay.engine.net.tls;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.TextFile;
import hearsay.base.text.Texts;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reader and writer for PEM files (RFC 7468). Error messages never quote a file's content.
final class Pem {
  private static final Texts TEXTS = Texts.of(Pem.class);
  private static final String RSA_OID = "1.2.840.113549.1.1.1";
  private static final String EC_OID = "1.2.840.10045.2.1";
  private static final int NULL_TAG = 0x05;
  private static final int CURVE_TAG = 0xa0;

  /// The maximum size of a PEM file, which is enough for an RSA certificate chain.
  private static final int MAX_BYTES = 1 << 20;

  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\\s]*)-----END \\1-----");

  private static final FileAttribute<?> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Block(String label, byte[] bytes) {}

  private Pem() {}

  /// Returns the file's text as ASCII.
  ///
  /// @throws IOException if the file is unreadable, too large or not text
  static byte[] bytes(Path file) throws IOException {
    try {
      return TextFile.read(file, MAX_BYTES).text().getBytes(StandardCharsets.US_ASCII);
    } catch (IOException e) {
      throw new IOException(TEXTS.get("unreadable", file, AtomicFile.reason(e)), e);
    }
  }

  static List<X509Certificate> certificates(Path file, byte[] bytes) throws IOException {
    try {
      var found = new ArrayList<X509Certificate>();
      for (var block : blocks(bytes).filter(it -> it.label().equals("CERTIFICATE")).toList()) {
        found.add(CertificateAuthority.read(block.bytes()));
      }
      if (found.isEmpty()) {
        throw new IOException(TEXTS.get("certificate.none", file));
      }
      return List.copyOf(found);
    } catch (CertificateException e) {
      throw new IOException(TEXTS.get("certificate.broken", file), e);
    }
  }

  /// Reads an unencrypted key in PKCS#8, PKCS#1 or SEC1 format.
  static PrivateKey key(Path file, byte[] bytes, String algorithm) throws IOException {
    var text = new String(bytes, StandardCharsets.US_ASCII);
    if (text.contains("BEGIN ENCRYPTED PRIVATE KEY") || text.contains("Proc-Type: 4,ENCRYPTED")) {
      throw new IOException(TEXTS.get("key.encrypted", file));
    }
    var block =
        blocks(bytes)
            .filter(candidate -> candidate.label().endsWith("PRIVATE KEY"))
            .findFirst()
            .orElseThrow(() -> new IOException(TEXTS.get("key.none", file)));
    try {
      return KeyFactory.getInstance(algorithm)
          .generatePrivate(new PKCS8EncodedKeySpec(pkcs8(block)));
    } catch (GeneralSecurityException e) {
      // Omit the cause, which could quote key material.
      throw new IOException(TEXTS.get("key.invalid", file, algorithm));
    } finally {
      Arrays.fill(block.bytes(), (byte) 0);
    }
  }

  /// Wraps a PKCS#1 (RFC 8017) or SEC1 (RFC 5915) key in PKCS#8 (RFC 5208).
  private static byte[] pkcs8(Block key) throws InvalidKeySpecException {
    return switch (key.label()) {
      case "RSA PRIVATE KEY" -> wrap(key, RSA_OID, Der.value(NULL_TAG));
      case "EC PRIVATE KEY" ->
          wrap(
              key,
              EC_OID,
              Der.field(key.bytes(), CURVE_TAG).orElseThrow(InvalidKeySpecException::new));
      default -> key.bytes();
    };
  }

  private static byte[] wrap(Block key, String algorithmOid, byte[] parameters) {
    var algorithm = Der.sequence(Der.identifier(algorithmOid), parameters);
    return Der.sequence(Der.integer(BigInteger.ZERO), algorithm, Der.octets(key.bytes()));
  }

  private static Stream<Block> blocks(byte[] bytes) {
    return BLOCK
        .matcher(new String(bytes, StandardCharsets.US_ASCII))
        .results()
        .map(match -> new Block(match.group(1), decoded(match.group(2))));
  }

  private static byte[] decoded(String text) {
    try {
      return Base64.getMimeDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      return new byte[0]; // rejected later as an invalid key or certificate
    }
  }

  static void write(Path file, X509Certificate certificate) throws IOException {
    try {
      write(file, "CERTIFICATE", certificate.getEncoded());
    } catch (CertificateEncodingException e) {
      throw new IOException("cannot write %s: the certificate is malformed".formatted(file), e);
    }
  }

  /// Writes a private key to a new file, created with owner-only permissions.
  static void write(Path file, PrivateKey key) throws IOException {
    write(file, "PRIVATE KEY", key.getEncoded(), OWNER_ONLY);
  }

  private static void write(Path file, String label, byte[] der, FileAttribute<?>... attributes)
      throws IOException {
    var hasModes = Files.getFileStore(directory(file)).supportsFileAttributeView("posix");
    var lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
    try {
      Files.createFile(file, hasModes ? attributes : new FileAttribute<?>[0]);
      Files.writeString(
          file, "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(label, lines, label));
    } catch (FileAlreadyExistsException e) {
      throw new IOException(file + " already exists and was not overwritten", e);
    } catch (IOException e) {
      throw new IOException("cannot write %s: %s".formatted(file, AtomicFile.reason(e)), e);
    }
  }

  private static Path directory(Path file) {
    return Objects.requireNonNull(file.toAbsolutePath().getParent(), "the path has no parent");
  }
}
