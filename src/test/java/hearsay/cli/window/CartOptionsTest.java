package hearsay.cli.window;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import hearsay.cli.support.CommandTexts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.cluster.settings.ListenConfig;
import hearsay.engine.crdt.Rule;
import hearsay.ui.model.LabOptions;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.SettingsFile;
import hearsay.ui.model.settings.WindowPreset;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CartOptionsTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--bug sums",
        "--consistency majority",
        "--engine pekko",
        "--discovery http://127.0.0.1:1",
        "--discovery-port 1",
        "--class",
        "--kiosk"
      })
  void counterOptionIsRefusedUnderACartRuleOrPreset(String option) throws IOException {
    var name = option.split(" ")[0];
    assertThat(refusal(("--rule lww " + option).split(" ")))
        .contains(CommandTexts.get("rule.option", name, "lww"));

    var preset = "--preset=" + preset("rule: siblings");
    assertThat(refusal("lab", preset, option.replace(' ', '=')))
        .contains(CommandTexts.get("rule.option", name, "siblings"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"node --listen 127.0.0.1:0", "simulate", "check-node 127.0.0.1:1", "tour --out x"})
  void counterCommandRefusesACartRule(String command) {
    assertThat(refusal((command + " --rule OR-Set").split(" ")))
        .contains(CommandTexts.get("rule.command", "or-set", "pn, versioned"));
  }

  @Test
  void sizeAndLessonMustSuitTheCart() {
    assertThat(refusal("--rule", "lww", "--nodes", "13"))
        .contains(CommandTexts.get("rule.nodes", "lww", 12, 13));
    assertThat(refusal("--rule", "lww", "--lesson", "partition-and-heal"))
        .contains(CommandTexts.get("cart.lesson", "lww", "pn"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"log: yes", "nodes: 13"})
  void presetWithACounterSettingIsRefused(String line) throws IOException {
    var file = preset("rule: or-set\n" + line);

    assertThat(refusal("--preset", file.toString())).contains(file.toString(), "2: ", "or-set");
  }

  @Test
  void cartPresetHasThreeNodesAndSurvivesSaving() throws IOException {
    var preset = WindowPreset.read(preset("rule: OR-Set"));
    var copy = directory.resolve("copy.preset");
    preset.write(copy);

    assertThat(preset.start().cluster().nodes()).isEqualTo(3);
    assertThat(preset.start().cluster().rule()).isEqualTo(Rule.OR_SET);
    assertThat(WindowPreset.read(copy)).isEqualTo(preset);
  }

  @ParameterizedTest
  @CsvSource({
    // saved rule, --rule, --nodes, --discovery-port; then the cluster that starts
    "PN, LWW, , , LWW, 3, false, false",
    "PN, LWW, 12, , LWW, 12, false, false",
    "PN, VERSIONED, , , VERSIONED, 8, true, true",
    "SIBLINGS, , , , SIBLINGS, 8, false, false",
    "SIBLINGS, OR_SET, , , OR_SET, 8, false, false",
    "SIBLINGS, PN, , , PN, 5, false, true",
    "SIBLINGS, , 13, , PN, 13, false, true",
    "SIBLINGS, , , 8000, PN, 5, false, true",
  })
  void optionsOverrideTheSavedSetup(
      Rule saved,
      @Nullable Rule rule,
      @Nullable Integer nodes,
      @Nullable Integer port,
      Rule expectedRule,
      int expectedNodes,
      boolean isLogged,
      boolean hasServer) {
    var first = LabSettings.DEFAULT.start();
    var cluster =
        new ClusterSettings(8, saved, first.cluster().topology(), 0, 1)
            .withLog(saved.supportsLog());
    var start =
        new LabSettings.Start(
            first.level(), first.stage(), null, false, first.size(), cluster, first.sight());

    var settings =
        LabOptions.of(
                LabOptions.Setup.of(nodes, rule, null, null),
                new LabOptions.Network(null, port, ListenConfig.LOOPBACK),
                LabOptions.Source.BUILT_IN)
            .cluster(start);

    assertThat(settings.rule()).isEqualTo(expectedRule);
    assertThat(settings.nodes()).isEqualTo(expectedNodes);
    assertThat(settings.isLogged()).isEqualTo(isLogged);
    assertThat(settings.discovery() instanceof DiscoveryChoice.Embedded).isEqualTo(hasServer);
  }

  @Test
  void savedCartWithoutASizeHasThreeNodes() throws IOException {
    var file = directory.resolve("settings.json");
    Files.writeString(file, "{\"start\": {\"cluster\": {\"rule\": \"or-set\"}}}");

    var cluster = new SettingsFile(file).load().settings().start().cluster();

    assertThat(cluster.rule()).isEqualTo(Rule.OR_SET);
    assertThat(cluster.nodes()).isEqualTo(3);
  }

  private Path preset(String text) throws IOException {
    return Files.writeString(directory.resolve("cart.preset"), text);
  }

  private static String refusal(String... arguments) {
    var text = new StringWriter();
    var writer = new PrintWriter(text, true);
    assertThat(RootCommand.execute(writer, writer, arguments)).as("%s", text).isEqualTo(2);
    return text.toString();
  }
}
