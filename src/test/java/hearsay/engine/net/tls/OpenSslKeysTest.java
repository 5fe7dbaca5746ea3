package hearsay.engine.net.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Texts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OpenSslKeysTest {
  private static final Texts TEXTS = Texts.of(Pem.class);
  private static final String EC = "ecparam -genkey -name prime256v1";

  @TempDir private Path directory;

  @BeforeEach
  void createAuthority() throws Exception {
    try {
      openssl("genrsa -traditional -help"); // LibreSSL and OpenSSL 1 lack this option
    } catch (IOException e) {
      Assumptions.abort("needs OpenSSL 3");
    }
    CertificateAuthority.create(Duration.ofDays(1)).write(directory);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "genrsa -traditional",
        EC,
        "ecparam -genkey -name secp521r1",
        "genpkey -algorithm RSA-PSS"
      })
  @Tag("long")
  void acceptsCommonKeyFormats(String generate) throws Exception {
    assertThat(Identity.open(issue(generate, "serverAuth,clientAuth")).names().name())
        .isEqualTo("node");
  }

  @Test
  void readsFilesSavedAsUtf16() throws Exception {
    var files = issue(EC, "serverAuth,clientAuth");
    for (var file : List.of(files.certificate(), files.key(), files.authority())) {
      Files.writeString(
          file, Files.readString(file).replace("\n", "\r\n"), StandardCharsets.UTF_16);
    }

    assertThat(Identity.open(files).names().name()).isEqualTo("node");
  }

  @ParameterizedTest
  @ValueSource(strings = {"serverAuth", "clientAuth"})
  void requiresBothUsages(String usage) throws Exception {
    var files = issue(EC, usage);

    assertThatThrownBy(() -> Identity.open(files))
        .hasMessage(TEXTS.get("certificate.usage", files.certificate()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ec", "pkey"})
  void reportsAnEncryptedKey(String tool) throws Exception {
    openssl(tool + " -in ca.key -aes128 -passout pass:secret -out locked.key");
    var key = directory.resolve("locked.key");

    assertThatThrownBy(() -> Pem.key(key, Pem.bytes(key), "EC"))
        .hasMessage(TEXTS.get("key.encrypted", key));
  }

  @Test
  void doesNotBlameTheAuthorityForAPeersKeyUsage() throws Exception {
    var file = issue(EC, "serverAuth").certificate();
    var chain = Pem.certificates(file, Pem.bytes(file)).toArray(X509Certificate[]::new);
    var trust =
        new ClusterTrustManager(
            List.of(CertificateAuthority.read(directory).certificate()), _ -> true);

    assertThatThrownBy(() -> trust.checkClientTrusted(chain, "EC"))
        .extracting(failure -> TlsRejection.of(new SSLException(failure)).reason())
        .isEqualTo(TlsRejection.Reason.HANDSHAKE);
  }

  private TlsFiles issue(String generate, String usages) throws Exception {
    openssl(generate + " -out tls.key");
    openssl(
        "req -x509 -key tls.key -CA ca.crt -CAkey ca.key -subj /CN=node -out tls.crt"
            + " -addext subjectAltName=DNS:node -addext extendedKeyUsage="
            + usages);
    return new TlsFiles(
        directory.resolve("tls.crt"), directory.resolve("tls.key"), directory.resolve("ca.crt"));
  }

  private void openssl(String arguments) throws IOException, InterruptedException {
    var process =
        new ProcessBuilder(("openssl " + arguments).split(" ", -1))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(output);
    }
  }
}
