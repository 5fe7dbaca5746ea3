package hearsay.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import hearsay.cluster.settings.Capability;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EngineFileTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM"})
  void readsADescriptionSavedOnWindows(Charset charset) throws IOException {
    Files.writeString(
        directory.resolve("engine.json"), "{\"name\":\"Zähler\",\"cuts\":\"x\"}\r\n", charset);
    assertThat(EngineHome.find("x", directory).capabilities().name()).isEqualTo("Zähler");
  }

  @Test
  void supportsQuorumsOnlyIfTheDescriptionSaysSo() throws IOException {
    assertThat(supported("")).isEmpty();
    assertThat(supported(",\"quorums\":false")).isEmpty();
    assertThat(supported(",\"quorums\":true")).containsExactly(Capability.QUORUMS);
    assertThatIOException().isThrownBy(() -> supported(",\"quorums\":\"yes\""));
  }

  private Set<Capability> supported(String fields) throws IOException {
    Files.writeString(
        directory.resolve("engine.json"), "{\"name\":\"x\",\"cuts\":\"x\"" + fields + "}");
    return EngineHome.find("x", directory).capabilities().supported();
  }
}
