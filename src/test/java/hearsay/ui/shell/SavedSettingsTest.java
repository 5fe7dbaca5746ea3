package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import hearsay.base.text.Language;
import hearsay.ui.model.LabOptions;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.SettingsFile;
import hearsay.ui.model.settings.WindowPreset;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A window saves what its user changed, and nothing else.
class SavedSettingsTest {
  @TempDir private Path directory;
  private final List<LabViewModel> opened = new ArrayList<>();
  private SettingsFile file;
  private LabSettings saved;
  private Path preset;

  @BeforeEach
  void storeSettings() throws IOException {
    file = new SettingsFile(directory.resolve("settings.json"));
    Files.writeString(
        file.path(),
        """
        {"start": {"level": "EXPERT", "isDark": true, "cluster": {"count": 2}},
         "looks": {"scale": 1.5, "language": "de"},
         "panes": {"isBottomShown": false, "rightWidth": 500, "bottomTab": 3, "filters": {"f": "n1"}},
         "activity": {"completedLessons": ["last-ticket"], "followedHints": ["cut"], "courseTab": "present"}}
        """);
    saved = stored();
    preset = Files.writeString(directory.resolve("a.preset"), "inspector: no\ntab: values\n");
  }

  @AfterEach
  void close() {
    opened.forEach(LabViewModel::close);
    Language.set(Locale.ENGLISH);
  }

  @Test
  void freshIgnoresTheLayoutButKeepsProgressAndLanguage() throws IOException {
    var window = open(LabOptions.FRESH);
    var lab = window.viewModel();

    assertThat(lab.appearance().scaleProperty().get()).isEqualTo(1);
    assertThat(lab.appearance().chosenDarkProperty().get()).isNull();
    assertThat(lab.panes().bottomProperty().get()).isTrue();
    assertThat(lab.appearance().languageProperty().get()).isEqualTo("de");
    lab.work().refresh();
    await()
        .pollInSameThread()
        .until(() -> {
          lab.pulse(System.nanoTime());
          return lab.work().get().hasCompleted("last-ticket");
        });
    assertOnlyActivityIsSaved(window);
  }

  @Test
  void resetAfterFreshResetsTheSavedLayout() throws IOException {
    var window = open(LabOptions.FRESH);

    window.viewModel().start().resetToDefaults();
    save(window);

    assertThat(stored().start()).isEqualTo(LabSettings.DEFAULT.start());
    assertThat(stored().looks().scale()).isEqualTo(1);
    assertThat(stored().panes().bottomTab()).isZero();
    assertThat(stored().activity()).isEqualTo(saved.activity());
  }

  @Test
  void optionsAndTheirPresetAreNotSaved() throws IOException {
    var look = new LabOptions.Look(true, true, WindowPreset.read(preset));
    var level = DetailLevel.EXPLORE;

    assertOnlyActivityIsSaved(
        open(
            new LabOptions(
                LabOptions.Setup.of(3, null, null, 7L),
                LabOptions.Network.LOCAL,
                LabOptions.Source.BUILT_IN,
                look,
                level,
                false)));
  }

  @Test
  void presetFromTheMenuIsNotSavedButALaterChoiceIs() throws IOException {
    var window = open(LabOptions.NONE);
    var lab = window.viewModel();
    lab.start().presets().open(preset);
    await()
        .pollInSameThread()
        .until(() -> {
          lab.pulse(System.nanoTime());
          return !lab.panes().rightProperty().get();
        });
    assertOnlyActivityIsSaved(window);

    lab.panes().showBottomTab(2);
    save(window);

    assertThat(stored().panes())
        .isEqualTo(new LabSettings.Panes(true, false, 500, 264, 2, Map.of("f", "n1")));
  }

  @Test
  void twoWindowsKeepEachOthersChanges() throws IOException {
    var first = open(LabOptions.NONE);
    var second = open(LabOptions.NONE);
    first.viewModel().appearance().scaleProperty().set(2);
    first.viewModel().activity().followedHints().add("one-way");
    first.viewModel().activity().addRecentFile(directory.resolve("a"));
    second.viewModel().activity().followedHints().add("rumour");
    second.viewModel().activity().addRecentFile(directory.resolve("b"));

    save(first);
    save(second);

    assertThat(stored().looks().scale()).isEqualTo(2);
    assertThat(stored().panes().filters()).containsOnlyKeys("f");
    assertThat(stored().activity().followedHints())
        .containsExactlyInAnyOrder("cut", "one-way", "rumour");
    assertThat(stored().activity().recentFiles())
        .containsExactly(directory.resolve("b").toString(), directory.resolve("a").toString());
  }

  @Test
  void simultaneousSavesAreAllKept() {
    IntStream.range(0, 20)
        .parallel()
        .forEach(i -> update(LabSettings.DEFAULT, activity(List.of(), List.of("l" + i))));

    assertThat(stored().activity().followedHints()).hasSize(21);
  }

  @Test
  void reopenedFileMovesToTheFrontAndTheListStaysBounded() throws IOException {
    file.save(activity(List.of("1", "2", "3", "4", "5", "6", "7", "a"), List.of()));

    update(activity(List.of("a", "b"), List.of()), activity(List.of("b", "a"), List.of()));

    assertThat(stored().activity().recentFiles())
        .containsExactly("b", "1", "2", "3", "4", "5", "6", "7");
  }

  @Test
  void fileThatBecameInvalidIsLeftAlone() throws IOException {
    Files.writeString(file.path(), "{half edited");

    assertThatIOException().isThrownBy(() -> file.update(LabSettings.DEFAULT, saved));
    assertThat(file.path()).hasContent("{half edited");
  }

  private void assertOnlyActivityIsSaved(StartedLab window) {
    window.viewModel().activity().followedHints().add("rumour");
    save(window);

    assertThat(stored()).usingRecursiveComparison().ignoringFields("activity").isEqualTo(saved);
    assertThat(stored().activity().followedHints()).containsExactlyInAnyOrder("cut", "rumour");
  }

  private static LabSettings activity(List<String> files, List<String> hints) {
    var base = LabSettings.DEFAULT;
    return new LabSettings(
        base.start(), base.looks(), base.panes(), null, new LabSettings.Activity(files, hints, ""));
  }

  private StartedLab open(LabOptions options) throws IOException {
    var window = StartedLab.start(options, file);
    opened.add(window.viewModel());
    return window;
  }

  private void save(StartedLab window) {
    update(window.initial(), window.viewModel().settings());
  }

  private void update(LabSettings before, LabSettings after) {
    try {
      file.update(before, after);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private LabSettings stored() {
    var loaded = file.load();
    assertThat(loaded.error()).isEmpty();
    return loaded.settings();
  }
}
