package hearsay.ui.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.platform.OperatingSystem;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsFileTest {
  private static final LabSettings CHANGED =
      new LabSettings(
          new LabSettings.Start(
              DetailLevel.EXPLORE,
              StageView.DIAGRAM,
              true,
              true,
              new LabSettings.WindowSize(1000, 700),
              new ClusterSettings(7, Rule.VERSIONED, Topology.RING, 150_000_000, 1).withLog(true),
              new GraphViewport(4, 0.25, 0.5)),
          new LabSettings.Looks(true, 1.5, "tr", KeyChoice.DEFAULT.with(KeyCommand.PROJECTOR, "K")),
          new LabSettings.Panes(false, true, 400, 300, 2, Map.of("lost ones", "lost node=n2")),
          new LabSettings.NotesBounds(-800, 20, 500, 600));

  @TempDir private Path directory;

  @Test
  void whatIsSavedIsLoaded() throws IOException {
    var file = file();

    file.save(CHANGED);
    var loaded = file.load();

    assertThat(loaded).isEqualTo(new SettingsFile.Loaded(CHANGED, ""));
  }

  @Test
  void whatTheSystemDecidesItStillDecidesAtTheNextStart() throws IOException {
    file().save(LabSettings.DEFAULT);

    assertThat(file().load()).isEqualTo(new SettingsFile.Loaded(LabSettings.DEFAULT, ""));
  }

  @Test
  void aFirstStartHasTheFirstSettingsAndNoTrouble() {
    assertThat(file().load()).isEqualTo(new SettingsFile.Loaded(LabSettings.DEFAULT, ""));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"panes\":null}",
        "{\"scale\":1e300}",
        "{\"start\":{\"sight\":{\"zoom\":0}}}",
        "{\"start\":{\"size\":{\"width\":-1}}}"
      })
  void aBadValueTakesItsDefaultAndIsReported(String content) throws IOException {
    var file = file();
    Files.createDirectories(file.path().getParent());
    Files.writeString(file.path(), content);

    var loaded = file.load();

    assertThat(loaded.settings()).isEqualTo(LabSettings.DEFAULT);
    assertThat(loaded.error()).isNotEmpty();
    assertThat(file.path()).hasContent(content);
    file.update(LabSettings.DEFAULT, CHANGED);
    assertThat(file.load()).isEqualTo(new SettingsFile.Loaded(CHANGED, ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "no json", "[]"})
  void aBadFileIsKeptAsBadAndTold(String content) throws IOException {
    var file = file();
    Files.createDirectories(file.path().getParent());
    Files.writeString(file.path(), content);

    var loaded = file.load();

    assertThat(loaded.settings()).isEqualTo(LabSettings.DEFAULT);
    assertThat(loaded.error()).contains("settings.json.bad");
    assertThat(file.path().resolveSibling("settings.json.bad")).hasContent(content);
    assertThat(file.path()).doesNotExist();
  }

  @Test
  void whatANewerVersionWroteIsIgnored() throws IOException {
    var file = file();
    file.save(CHANGED);
    var text = Files.readString(file.path());
    Files.writeString(file.path(), text.replaceFirst("\\{", "{\"laterSetting\": 1,"));

    assertThat(file.load().settings()).isEqualTo(CHANGED);
  }

  @Test
  void whatAnOlderVersionDidNotWriteIsAsAtAFirstStart() throws IOException {
    var file = file();
    Files.createDirectories(file.path().getParent());
    Files.writeString(
        file.path(), "{\"isMotionReduced\": true, \"nodes\": 7, \"start\": {\"isDark\": true}}");

    var loaded = file.load();

    assertThat(loaded.error()).isEmpty();
    assertThat(loaded.settings().looks().isMotionReduced()).isTrue();
    assertThat(loaded.settings().start().isDark()).isTrue();
    assertThat(loaded.settings().start().size()).isEqualTo(LabSettings.DEFAULT.start().size());
    assertThat(loaded.settings().looks().scale()).isEqualTo(LabSettings.DEFAULT.looks().scale());
  }

  @Test
  void everyPlatformHasItsPlace() {
    var home = Path.of("/home/ada");

    assertThat(path(Map.of(), OperatingSystem.LINUX, home))
        .isEqualTo(home.resolve(".config/hearsay/settings.json"));
    assertThat(
            path(
                Map.of("XDG_CONFIG_HOME", Path.of("/xdg").toAbsolutePath().toString()),
                OperatingSystem.LINUX,
                home))
        .isEqualTo(Path.of("/xdg/hearsay/settings.json").toAbsolutePath());
    assertThat(path(Map.of("APPDATA", "/roaming"), OperatingSystem.WINDOWS, home))
        .isEqualTo(Path.of("/roaming/hearsay/settings.json"));
    assertThat(path(Map.of(), OperatingSystem.MAC, home))
        .isEqualTo(home.resolve("Library/Application Support/hearsay/settings.json"));
  }

  private static Path path(Map<String, String> environment, OperatingSystem osName, Path home) {
    return SettingsFile.ofPlatform(environment, osName, home).path();
  }

  private SettingsFile file() {
    return new SettingsFile(directory.resolve("deep/settings.json"));
  }
}
