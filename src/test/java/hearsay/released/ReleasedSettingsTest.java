package hearsay.released;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.teach.course.Course;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.SettingsFile;
import hearsay.ui.model.settings.WindowPreset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReleasedSettingsTest {
  private static final Path RELEASE = Samples.ROOT.resolve("a7cb4132");
  private static final ClusterSettings CLUSTER =
      new ClusterSettings(7, Rule.VERSIONED, Topology.RING, 500_000_000, 1).withLog(true);

  @Test
  void everySettingSurvivesLoadingAndSaving(@TempDir Path scratch) throws IOException {
    var stored = RELEASE.resolve("settings.json");
    var file = new SettingsFile(Files.copy(stored, scratch.resolve("settings.json")));

    var settings = file.load().settings();
    file.save(settings);

    assertThat(settings.start().cluster()).isEqualTo(CLUSTER);
    var migrated =
        Files.readString(stored).replace("\"EXPERT\"", "\"EXPLORE\", \"stage\": \"GRAPH\"");
    var expected = Files.writeString(scratch.resolve("expected.json"), migrated);
    assertThat(Samples.json(file.path()).properties())
        .containsAll(Samples.json(expected).properties());
  }

  @ParameterizedTest
  @ValueSource(strings = {"d2558802", "0743e595", "33c1c0d5e", "c565a9246"})
  void progressSurvivesLoadingAndSaving(String release, @TempDir Path scratch) throws IOException {
    var stored = Samples.ROOT.resolve(release).resolve("settings.json");
    var file = new SettingsFile(Files.copy(stored, scratch.resolve("settings.json")));

    file.save(file.load().settings());

    Samples.assertContains(Samples.json(file.path()), Samples.json(stored));
  }

  @ParameterizedTest
  @CsvSource({
    "a7cb4132, '', 0",
    "d2558802, '', 12",
    "0743e595, lose-an-update one-click, 6",
    "33c1c0d5e, '', 1",
    "c565a9246, crash-and-recover merge-maximum one-click two-at-once, 4"
  })
  void studyShowsFullScoresAsPassedAlsoAfterASave(
      String release, String passed, int completed, @TempDir Path scratch) throws IOException {
    var stored = Samples.ROOT.resolve(release).resolve("settings.json");
    var file = new SettingsFile(Files.copy(stored, scratch.resolve("settings.json")));
    var expected = passed.isEmpty() ? List.<String>of() : List.of(passed.split(" "));

    for (int launch = 0; launch < 2; launch++) {
      var loaded = file.load();
      assertThat(loaded.error()).isEmpty();
      var lab = new LabViewModel(Cluster.start(ClusterSettings.of(1)), loaded.settings());
      try {
        var study = lab.lessons().study();
        assertThat(Course.LESSONS.stream().filter(study::hasPassed))
            .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(study.planProperty().get().topics())
            .allMatch(it -> it.isPassed() == expected.contains(it.topic().lesson()));
        assertThat(lab.lessons().completed()).hasSize(completed);
        lab.activity().followedHints().add("launch " + launch);
        file.update(loaded.settings(), lab.settings());
      } finally {
        lab.close();
      }
    }
  }

  @Test
  void aPresetKeepsEveryChoice() throws IOException {
    var preset = WindowPreset.read(RELEASE.resolve("class.preset"));

    assertThat(preset.start().cluster()).isEqualTo(CLUSTER);
    assertThat(preset.start().level()).isEqualTo(DetailLevel.EXPLORE);
    assertThat(preset.start().isDark()).isTrue();
    assertThat(preset.start().isProjector()).isTrue();
    assertThat(preset.panes().isRightShown()).isFalse();
    assertThat(preset.panes().isBottomShown()).isTrue();
    assertThat(preset.panes().bottomTab()).isEqualTo(2);
    assertThat(preset.hidden()).containsExactlyInAnyOrder("undo", "redo");
    assertThat(preset.lesson()).isEqualTo("one-click");
  }
}
