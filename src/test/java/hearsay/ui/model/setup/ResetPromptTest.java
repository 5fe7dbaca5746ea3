package hearsay.ui.model.setup;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.command.CommandGate;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResetPromptTest {
  @Test
  void emptyClusterIsReplacedWithoutAPrompt() throws IOException {
    try (var lab = new PulsedLab()) {
      lab.model().choice().askToEndRun(() -> lab.model().choice().startOver(Rule.LWW));

      assertThat(question(lab)).isEmpty();
      lab.until(() -> lab.now().rule().equals(Rule.LWW));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"update", "cut", "crash"})
  void clusterWithSomethingToLoseIsReplacedOnlyAfterAPrompt(String change) throws IOException {
    try (var lab = new PulsedLab()) {
      var model = lab.model();
      switch (change) {
        case "update" -> model.operations().operate("n1", 1);
        case "cut" -> model.links().isolate("n1");
        default -> model.nodes().crash("n1");
      }
      settle(lab);
      lab.until(() -> !RunContents.isEmpty(lab.now()));

      model.choice().askToEndRun(() -> model.choice().startOver(Rule.VERSIONED));

      settle(lab);
      assertThat(question(lab)).isEqualTo(Texts.of(CommandGate.class, "commands").get("run.end"));
      assertThat(lab.now().rule()).isEqualTo(Rule.PN);
    }
  }

  @Test
  void comparisonStartsWithoutAPromptAndBackReturnsToTheRunBeforeIt() throws IOException {
    try (var lab = new PulsedLab(new ClusterSettings(3, Rule.LWW, Topology.MESH, 0, 1))) {
      lab.model().nodes().setClockOffset("n1", 10_000);
      settle(lab);

      lab.model().choice().askFor(TwinVariant.of(Rule.OR_SET));
      assertThat(question(lab)).isEmpty();
      lab.until(lab.model().twin()::isRunning);
      assertThat(lab.now().node("n1").orElseThrow().clockOffsetMillis()).isEqualTo(10_000);

      lab.model().steps().back();
      lab.model().steps().back();
      settle(lab);
      assertThat(lab.now().node("n1").orElseThrow().clockOffsetMillis()).isEqualTo(10_000);
    }
  }

  @Test
  void aDataTypeThatDisconnectsExternalNodesAsksFirst() throws IOException {
    var settings =
        ClusterSettings.of(2)
            .withRule(Rule.VERSIONED)
            .withDiscovery(new DiscoveryChoice.Embedded(0));
    try (var lab = new PulsedLab(settings)) {
      lab.model().cluster().startExternalNode();
      lab.until(() -> lab.now().nodes().values().stream().anyMatch(NodeSnapshot::isExternal));

      lab.model().choice().askFor(Rule.LWW);
      assertThat(question(lab)).isEqualTo(LAB.text("choice.external"));

      lab.model().gate().confirmation().confirm();
      lab.until(() -> lab.now().rule().equals(Rule.LWW));
    }
  }

  private static void settle(PulsedLab lab) {
    lab.until(() -> !lab.model().isBusy());
    lab.pulse();
  }

  private static String question(PulsedLab lab) {
    return lab.model().gate().confirmation().questionProperty().get();
  }
}
