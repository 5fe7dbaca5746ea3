package hearsay.ui.model.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Texts;
import hearsay.ui.model.Presets;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EditedFilesTest {
  @TempDir private Path directory;

  private WindowPreset preset(String text) throws IOException {
    return WindowPreset.read(Files.writeString(directory.resolve("a.preset"), text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "log: on|log: yes",
        "inspector = FALSE|inspector: no",
        "hop: 150 ms|hop: 0.15",
        "hop:\u00a00,5|hop: 0.5 s",
        "nodes: 1.000|nodes: 1000",
        "topology: \"ring\" # why|topology: ring",
        "hide: [file, help]|hide: file help"
      })
  void presetSpellingsAreEquivalent(String typed, String clean) throws IOException {
    assertThat(preset(typed)).isEqualTo(preset(clean)).isNotEqualTo(preset(""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"nodes: 3.7", "hop: 2d", "hop: 1,500 ms"})
  void aDoubtfulNumberIsRefused(String line) {
    assertThatThrownBy(() -> preset(line)).isInstanceOf(IOException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sub/week #3.yaml", "sub\\week #3.yaml # today", "\"sub/week #3\""})
  void aLessonPathIsRelativeToThePreset(String path) throws IOException {
    var lesson =
        Files.createFile(Files.createDirectory(directory.resolve("sub")).resolve("week #3.yaml"));
    assertThat(preset("lesson: " + path).lesson()).isEqualTo(lesson.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void readsFilesSavedOnWindows(Charset charset) throws IOException {
    var preset = Files.writeString(directory.resolve("b.preset"), "\uFEFFnodes: 7\r\n", charset);
    var settings =
        Files.writeString(directory.resolve("s.json"), "\uFEFF{\"scale\": 2, // big\r\n}", charset);
    assertThat(WindowPreset.read(preset).start().cluster().nodes()).isEqualTo(7);
    assertThat(new SettingsFile(settings).load().settings().looks().scale()).isEqualTo(2);
  }

  @Test
  void aPresetExtensionMayBeInCapitals() throws IOException {
    Files.createFile(directory.resolve("Ring.PRESET"));
    assertThat(Presets.list(directory)).map(Presets::name).containsExactly("Ring");
  }

  @Test
  void badSettingsAreReportedWithTheirCause() throws IOException {
    var texts = Texts.of(SettingsJson.class, "settings");
    var file = new SettingsFile(directory.resolve("s.json"));
    Files.writeString(file.path(), "{\"start\": {\"level\": \"high\"}}");
    assertThat(file.load().error()).contains(texts.get("value", "level", "high"));
    Files.writeString(file.path(), "{\n\"scale\" 2}");
    assertThat(file.load().error()).contains(texts.get("syntax", 2));
    Files.writeString(file.path(), "{} {}");
    assertThat(file.load().error()).contains(texts.get("object"));
  }
}
