package hearsay.released;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.teach.course.Course;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.SettingsFile;
import hearsay.ui.model.settings.WindowPreset;
import hearsay.ui.model.work.Entry;
import hearsay.ui.model.work.SavedAttempt;
import hearsay.ui.model.work.SavedProblem;
import hearsay.ui.model.work.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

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
    var expected = inCurrentWords(stored);
    expected.withObject("/start").put("stage", "GRAPH");
    assertThat(Samples.json(file.path()).properties()).containsAll(expected.properties());
  }

  @ParameterizedTest
  @ValueSource(strings = {"d2558802", "0743e595", "33c1c0d5e", "c565a9246"})
  void progressStaysInTheSettingsUntilTheStoreHasIt(String release, @TempDir Path scratch)
      throws IOException {
    var stored = Samples.ROOT.resolve(release).resolve("settings.json");
    var file = new SettingsFile(Files.copy(stored, scratch.resolve("settings.json")));
    Files.writeString(file.workFolder(), "A file is in the folder's way.");

    var entries = file.openWork().read().entries();
    file.update(LabSettings.DEFAULT, file.load().settings());

    assertThat(entries).isNotEmpty();
    Samples.assertContains(inCurrentWords(file.path()), inCurrentWords(stored));

    Files.delete(file.workFolder());
    var settings = file.load();
    file.openWork().read();

    assertThat(file.load()).isEqualTo(settings);
    assertThat(Samples.json(file.path()).path("activity").propertyNames())
        .containsExactlyInAnyOrder("recentFiles", "followedHints", "courseTab");
    assertThat(file.openWork().read().entries())
        .extracting(it -> it.entry().id())
        .containsExactlyInAnyOrderElementsOf(entries.stream().map(it -> it.entry().id()).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"d2558802", "0743e595", "33c1c0d5e", "c565a9246"})
  void scoresAndProblemsComeAlong(String release, @TempDir Path scratch) throws IOException {
    var stored = Samples.ROOT.resolve(release).resolve("settings.json");
    var file = new SettingsFile(Files.copy(stored, scratch.resolve("settings.json")));
    file.openWork().read();

    var work = Work.NONE.with(file.openWork().read().entries());

    var activity = Samples.json(stored).path("activity");
    for (var score : activity.path("lessonScores")) {
      var id = score.path("lesson").asString();
      assertThat(work.bestScore(id))
          .contains(new Entry.Score(id, score.path("points").asInt(), score.path("total").asInt()));
    }
    assertThat(work.problems().filter(SavedProblem::isSolvedUnaided).map(SavedProblem::problem))
        .containsExactlyInAnyOrderElementsOf(
            activity.path("solvedProblems").valueStream().map(JsonNode::asString).toList());
    assertThat(work.problems().map(SavedProblem::answers).filter(it -> !it.isEmpty()))
        .containsExactlyElementsOf(
            activity
                .path("recentProblems")
                .valueStream()
                .map(it -> it.path("answers").valueStream().map(JsonNode::asString).toList())
                .toList());
    assertThat(work.attempts().map(SavedAttempt::key))
        .containsExactlyElementsOf(
            activity.path("attempts").valueStream().map(it -> it.path("key").asString()).toList());
    for (var scene : activity.at("/study/watchedScenes")) {
      assertThat(work.has(Entry.Fact.Kind.WATCHED, scene.asString())).isTrue();
    }
    assertThat(work.place().topic()).isEqualTo(activity.at("/study/place/topic").asString(""));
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
        lab.work().openAndRead(file.openWork());
        var study = lab.study();
        assertThat(Course.LESSONS.stream().filter(study.work()::hasPassed))
            .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(study.planProperty().get().topics())
            .allMatch(it -> it.isPassed() == expected.contains(it.topic().lesson()));
        assertThat(Course.LESSONS.stream().filter(study.work()::hasCompleted)).hasSize(completed);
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

  private static ObjectNode inCurrentWords(Path stored) throws IOException {
    var text =
        Files.readString(stored)
            .replace("\"PART0\"", "\"VERSIONED\"")
            .replace("\"LECTURE\"", "\"SIMPLE\"")
            .replaceAll("\"(EXPLORE|EXPERT)\"", "\"DETAILS\"");
    return ((ObjectNode) JsonMapper.shared().readTree(text))
        .remove(List.of("arePanesKnown", "areLessonsKnown"));
  }
}
