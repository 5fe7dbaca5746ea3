package hearsay.cli.server;

import static hearsay.base.text.Wording.CLI;
import static hearsay.base.text.Wording.FILE;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import hearsay.engine.net.tls.Identity;
import hearsay.engine.net.tls.TlsFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class TlsNewCommandTest {
  private final StringWriter err = new StringWriter();
  @TempDir private Path directory;

  private int make(String... names) {
    var out = new PrintWriter(new StringWriter());
    return RootCommand.execute(
        out,
        new PrintWriter(err, true),
        "tls",
        "new",
        directory.resolve("ca").toString(),
        "--names",
        String.join(",", names));
  }

  private Identity identity(String name) throws IOException {
    var home = directory.resolve("ca").resolve(name);
    return Identity.open(
        new TlsFiles(
            home.resolve("tls.crt"), home.resolve("tls.key"), directory.resolve("ca/ca.crt")));
  }

  @Test
  void itMakesIdentitiesThatFitTogetherAlsoLater() throws IOException {
    assertThat(make("a", "10.0.0.5", "*.hearsay.default.svc")).isZero();
    assertThat(make("b")).isZero();

    assertThat(identity("a").names().covers("a", false)).isTrue();
    assertThat(identity("10.0.0.5").names().covers("10.0.0.5", false)).isTrue();
    assertThat(identity("_.hearsay.default.svc").names().covers("x.hearsay.default.svc", false))
        .isTrue();
    assertThat(identity("b").names().name()).isEqualTo("b");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
  void keysAreForTheirOwnerOnly() throws IOException {
    make("a");

    for (var key : new String[] {"ca/ca.key", "ca/a/tls.key"}) {
      assertThat(
              PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(key))))
          .isEqualTo("rw-------");
    }
  }

  @Test
  void nothingIsOverwrittenAndNothingBegunIfOneNameIsTaken() throws IOException {
    make("a");
    var before = Files.readString(directory.resolve("ca/a/tls.crt"));

    assertThat(make("c", "a")).isEqualTo(1);

    assertThat(err.toString()).containsPattern(CLI.pattern("tls.taken", directory.resolve("ca/a")));
    assertThat(directory.resolve("ca/c")).doesNotExist();
    assertThat(Files.readString(directory.resolve("ca/a/tls.crt"))).isEqualTo(before);
  }

  @Test
  void whatIsNoHostIsBadUsage() {
    assertThat(make("a", "../b")).isEqualTo(2);
    assertThat(err.toString()).containsPattern(CLI.pattern("tls.host", "../b"));
    assertThat(directory.resolve("ca")).doesNotExist();
  }

  @Test
  void whereItCanMakeNoDirectoryItSaysWhy() throws IOException {
    Files.writeString(directory.resolve("ca"), "a file");

    assertThat(make("a")).isEqualTo(1);

    assertThat(err.toString())
        .containsPattern(CLI.pattern("tls.unmade", directory.resolve("ca"), FILE.text("taken")));
  }
}
