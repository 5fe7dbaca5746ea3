package hearsay.cli.window;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cli.RootCommand;
import hearsay.cli.support.CommandTexts;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Rule;
import hearsay.ui.model.LabOptions;
import hearsay.ui.model.settings.SettingsFile;
import hearsay.ui.model.settings.WindowPreset;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The options, presets and settings of the operation-based counter.
class OperationsOptionsTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--bug=sums",
        "--consistency=majority",
        "--engine=pekko",
        "--discovery=http://127.0.0.1:1",
        "--discovery-port=1",
        "--class",
        "--kiosk"
      })
  @Tag("long")
  void optionForStatesIsRefusedHoweverTheRuleIsChosen(String option) throws IOException {
    var name = option.replaceFirst("=.*", "");

    assertThat(refusal("--rule=operations", option))
        .contains(CommandTexts.get("rule.option", name, "operations"));
    assertThat(refusal("--delivery=fifo", option))
        .contains(CommandTexts.get("rule.option", name, "operations-fifo"));
    assertThat(refusal("--preset=" + preset("delivery: arrival"), option))
        .contains(CommandTexts.get("rule.option", name, "operations-arrival"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"node --listen 127.0.0.1:0", "simulate", "check-node 127.0.0.1:1", "tour --out x"})
  void commandForStatesRefusesTheRule(String command) {
    assertThat(refusal((command + " --rule operations --delivery fifo").split(" ")))
        .contains(CommandTexts.get("rule.command", "operations", "pn, versioned"));
  }

  @Test
  void sizeRuleAndLessonMustSuitTheOrder() {
    assertThat(refusal("--delivery=fifo", "--nodes=13"))
        .contains(CommandTexts.get("rule.nodes", "operations-fifo", 12, 13));
    assertThat(refusal("--delivery=fifo", "--rule=pn"))
        .contains(CommandTexts.get("delivery.rule", "pn"));
    assertThat(refusal("--delivery=fifo", "--rule-file=mine.py"))
        .contains(CommandTexts.get("delivery.rule", "mine.py"));
    assertThat(refusal("--delivery=fifo", "--lesson=partition-and-heal"))
        .contains(CommandTexts.get("operations.lesson", "pn"));
  }

  @ParameterizedTest
  @EnumSource
  void presetHasThreeNodesAndKeepsTheOrder(DeliveryOrder order) throws IOException {
    var preset = WindowPreset.read(preset("rule: operations\ndelivery: " + order));
    var copy = directory.resolve("copy.preset");
    preset.write(copy);

    assertThat(preset.start().cluster().nodes()).isEqualTo(3);
    assertThat(preset.start().cluster().rule()).isEqualTo(order.rule());
    assertThat(WindowPreset.read(copy)).isEqualTo(preset);
  }

  @Test
  void presetWithAnUnsuitableSettingIsRefused() throws IOException {
    var texts = Texts.of(WindowPreset.class);

    assertThat(refusal("--preset=" + preset("rule: lww\ndelivery: fifo")))
        .contains(texts.get("preset.delivery", "lww"));
    assertThat(refusal("--preset=" + preset("rule: operations\nlog: yes")))
        .contains(texts.get("preset.log", "operations"));
    assertThat(refusal("--preset=" + preset("rule: operations\nnodes: 13")))
        .contains(texts.get("preset.nodes", "operations", 12));
  }

  @ParameterizedTest
  @EnumSource
  void savedSetupKeepsTheOrder(DeliveryOrder order) throws IOException {
    var text =
        "{\"start\": {\"cluster\": {\"rule\": \"operations-%s\"}}}".formatted(order.keyword());
    var file = new SettingsFile(Files.writeString(directory.resolve("settings.json"), text));
    file.save(file.load().settings());

    var saved = file.load().settings().start();

    assertThat(saved.cluster().nodes()).isEqualTo(3);
    assertThat(options(null).cluster(saved).rule()).isEqualTo(order.rule());
    assertThat(options(13).cluster(saved).rule()).isEqualTo(Rule.PN);
  }

  private static LabOptions options(@Nullable Integer nodes) {
    return LabOptions.of(
        LabOptions.Setup.of(nodes, null, null, null),
        LabOptions.Network.LOCAL,
        LabOptions.Source.BUILT_IN);
  }

  private Path preset(String text) throws IOException {
    return Files.writeString(directory.resolve("operations.preset"), text);
  }

  private static String refusal(String... arguments) {
    var text = new StringWriter();
    var writer = new PrintWriter(text, true);
    assertThat(RootCommand.execute(writer, writer, arguments)).as("%s", text).isEqualTo(2);
    return text.toString();
  }
}
