package hearsay.engine.net.tls;

import static hearsay.base.text.Wording.FILE;
import static hearsay.base.text.Wording.TLS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityTest {
  private final AtomicLong nanos = new AtomicLong();
  @TempDir private Path directory;
  private TestAuthority authority;

  @BeforeEach
  void makeAnAuthority() throws IOException {
    authority = new TestAuthority(directory);
  }

  private void aSecondPasses() {
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
  }

  @Test
  void itFollowsItsFilesAtMostOnceASecond() throws IOException {
    var files = authority.files("a");
    var identity = new Identity(files, nanos::get);
    var before = identity.context();

    TestAuthority.replace(files, authority.files("b"));

    assertThat(identity.context()).isSameAs(before);
    aSecondPasses();
    assertThat(identity.names().name()).isEqualTo("b");
    assertThat(identity.context()).isNotSameAs(before);
  }

  @Test
  void filesThatDontFitTogetherYetAreNotTaken() throws IOException {
    var files = authority.files("a");
    var fresh = authority.files("b");
    var identity = new Identity(files, nanos::get);

    Files.copy(fresh.certificate(), files.certificate(), StandardCopyOption.REPLACE_EXISTING);
    aSecondPasses();
    assertThat(identity.names().name()).isEqualTo("a");

    Files.copy(fresh.key(), files.key(), StandardCopyOption.REPLACE_EXISTING);
    aSecondPasses();
    assertThat(identity.names().name()).isEqualTo("b");
  }

  @Test
  void filesThatVanishChangeNothing() throws IOException {
    var files = authority.files("a");
    var identity = new Identity(files, nanos::get);
    var before = identity.context();

    Files.delete(files.key());
    aSecondPasses();

    assertThat(identity.context()).isSameAs(before);
  }

  private void fails(TlsFiles files, String... words) {
    assertThatThrownBy(() -> Identity.open(files))
        .isInstanceOf(IOException.class)
        .message()
        .contains(words);
  }

  @Test
  void whatIsWrongIsSaidWithTheFileAndWithoutTheKey() throws IOException {
    var files = authority.files("a");
    var other = authority.files("b");
    var stranger = new TestAuthority(directory).files("c");
    var missing = directory.resolve("missing");
    var old = Files.writeString(directory.resolve("old"), "-----BEGIN EC PRIVATE KEY-----\nAAAA\n");
    Files.writeString(old, "-----END EC PRIVATE KEY-----", StandardOpenOption.APPEND);
    var late = authority.files(Instant.now().minusSeconds(9), Instant.now().minusSeconds(1), "a");

    fails(new TlsFiles(missing, files.key(), files.authority()), "missing", FILE.text("missing"));
    fails(
        new TlsFiles(files.certificate(), other.key(), files.authority()),
        TLS.text("key.other", other.key(), files.certificate()));
    fails(
        new TlsFiles(files.certificate(), files.certificate(), files.authority()),
        TLS.text("key.none", files.certificate()));
    fails(
        new TlsFiles(files.key(), files.key(), files.authority()),
        TLS.text("certificate.none", files.key()));
    fails(
        new TlsFiles(files.certificate(), old, files.authority()),
        TLS.text("key.invalid", old, "EC"));
    fails(
        new TlsFiles(files.certificate(), files.key(), stranger.authority()),
        TLS.text("certificate.untrusted", files.certificate(), stranger.authority(), ""),
        "untrusted CA");
    fails(late, "expired on");
  }

  /// Keys that other tools make.
  @ParameterizedTest
  @ValueSource(strings = {"RSA", "Ed25519", "EC"})
  @Tag("long")
  void aKeyOfEachKindIsRead(String algorithm) throws IOException, GeneralSecurityException {
    var key = KeyPairGenerator.getInstance(algorithm).generateKeyPair().getPrivate();
    var text = Base64.getMimeEncoder().encodeToString(key.getEncoded());
    var pem = "-----BEGIN PRIVATE KEY-----\r\n%s\r\n-----END PRIVATE KEY-----\r\n".formatted(text);

    var read = Pem.key(directory, pem.getBytes(StandardCharsets.US_ASCII), algorithm);

    assertThat(read).isEqualTo(key);
  }
}
