package hearsay.cli.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SpeechPathTest {
  @Test
  void findsAProgramInAQuotedEntryAfterAnInvalidOne() {
    var path =
        "in\0valid"
            + File.pathSeparator
            + '"'
            + Path.of(System.getProperty("java.home"), "bin")
            + '"';
    assertThat(SpeechOutput.isInstalled("java", path)).isTrue();
    assertThat(SpeechOutput.isInstalled("missing", path)).isFalse();
  }
}
