package hearsay.ui.model.settings;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowPresetTest {
  @TempDir private Path directory;

  @Test
  void whatIsWrittenIsRead() throws IOException {
    var preset =
        new WindowPreset(
            new LabSettings.Start(
                DetailLevel.EXPLORE,
                StageView.DIAGRAM,
                true,
                true,
                LabSettings.DEFAULT.start().size(),
                new ClusterSettings(7, Rule.VERSIONED, Topology.RING, 150_000_000, 1).withLog(true),
                LabSettings.DEFAULT.start().sight()),
            new LabSettings.Panes(false, true, 344, 264, 2),
            Set.of("healAll", "file"),
            "one-click");
    var file = directory.resolve("ring.preset");

    preset.write(file);

    assertThat(WindowPreset.read(file)).isEqualTo(preset);
  }

  @Test
  @Tag("long")
  void lessonIsNamedByItsTitleUnlessAFileHasThatName() throws IOException {
    var preset = Files.writeString(directory.resolve("a.preset"), "lesson: The last ticket.\n");
    assertThat(WindowPreset.read(preset).lesson()).isEqualTo("last-ticket");

    var own = Files.writeString(directory.resolve("The last ticket..yaml"), "");
    assertThat(WindowPreset.read(preset).lesson()).isEqualTo(own.toString());
  }

  @Test
  void whatIsLeftOutIsAsAtAFirstStart() throws IOException {
    var file = Files.writeString(directory.resolve("a.preset"), "# only this\r\nNodes : 3\r\n");

    var preset = WindowPreset.read(file);

    assertThat(preset.start().cluster().nodes()).isEqualTo(3);
    assertThat(preset.start().cluster().topology()).isEqualTo(Topology.MESH);
    assertThat(preset.panes()).isEqualTo(LabSettings.Panes.DEFAULT);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "nodse: 3 | preset.near | nodse;nodes",
        "nodes: 0 | preset.number | nodes;1;1000;0",
        "hop: soon | preset.number | hop;0;5;soon",
        "hop: NaN s | preset.number | hop;0;5;NaN s",
        "rule: pn0 | preset.near | pn0;pn",
        "dark: maybe | preset.choice | maybe;yes, no",
        "hide: file healal | preset.near | healal;healAll",
        "level | preset.form | level",
        "log: yes | preset.twice | log"
      })
  void aBadLineIsNamedWithItsRemedy(String line, String key, String arguments) throws IOException {
    var file = Files.writeString(directory.resolve("bad.preset"), "log: no\n\n" + line + "\n");

    assertThatThrownBy(() -> WindowPreset.read(file))
        .isInstanceOf(IOException.class)
        .hasMessage(
            file
                + ", "
                + LAB.text("preset.line", 3, LAB.text(key, (Object[]) arguments.split(";"))));
  }

  @Test
  void whatIsNoPresetAtAllIsSaidInOneShortLine() throws IOException {
    var picture =
        Files.write(directory.resolve("a.preset"), new byte[] {(byte) 0x89, 'P', 'N', 'G'});
    var endless = Files.writeString(directory.resolve("b.preset"), "x".repeat(100_000));

    assertThatThrownBy(() -> WindowPreset.read(picture))
        .hasMessageContainingAll(picture + ": ", "UTF-8");
    assertThatThrownBy(() -> WindowPreset.read(endless))
        .hasMessageStartingWith(endless + ", ")
        .hasMessageFindingMatch(LAB.pattern("preset.line", 1, LAB.text("preset.form", "xxx" + ANY)))
        .message()
        .hasSizeLessThan(500);
  }

  @Test
  void aPresetOfTheWindowBringsItBack() throws IOException {
    try (var lab = new PulsedLab()) {
      var model = lab.model();
      var presets = model.start().presets();
      presets.setDirectory(directory);
      model.appearance().hiddenProperty().set(Set.of("lessons"));
      presets.save(directory.resolve("three"));
      lab.until(() -> !presets.known().isEmpty());
      model.appearance().hiddenProperty().set(Set.of());
      model.appearance().levelProperty().set(DetailLevel.EXPLORE);
      model.choice().shape().addOne();
      lab.until(() -> model.choice().shape().nodesProperty().get() == 4);

      presets.open(presets.known().getFirst());

      lab.until(() -> lab.now().nodes().size() == 3);
      assertThat(model.appearance().levelProperty().get()).isEqualTo(DetailLevel.LECTURE);
      assertThat(model.appearance().hiddenProperty().get()).containsExactly("lessons");
    }
  }
}
