package hearsay.ui.model.recording;

import static hearsay.base.text.Wording.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs that Hearsay cannot continue. `RuleFilesTest` covers the recording of a rule file.
class CannotContinueTest {
  private static final String TRACE =
      """
      {"time":0.0,"node":"n1","event":"send","to":["n2"],"id":"a","text":"hello"}
      {"time":0.2,"node":"n2","event":"receive","from":"n1","id":"a"}
      """;

  @Test
  void aTraceSaysWhy(@TempDir Path directory) throws IOException {
    try (var lab = new PulsedLab()) {
      lab.model().recordings().open(Files.writeString(directory.resolve("trace.jsonl"), TRACE));
      lab.until(lab.model().timeline()::isRecording);
      lab.model().timeline().toEnd();

      assertRefuses(lab, CLUSTER.text("resume.traced"));
    }
  }

  @Test
  void thePastOfARunWithAnExternalNodeSaysWhyAndItsPresentGoesOn() throws IOException {
    var settings =
        ClusterSettings.of(2)
            .withRule(Rule.VERSIONED)
            .withDiscovery(new DiscoveryChoice.Embedded(0));
    try (var lab = new PulsedLab(settings)) {
      var model = lab.model();
      model.cluster().startExternalNode();
      lab.until(() -> lab.now().nodes().values().stream().anyMatch(NodeSnapshot::isExternal));
      model.operations().operate("n1", 1);
      lab.until(() -> lab.value("n2") == 1);
      // The notice that the node has joined comes with its first value, and would replace ours.
      lab.until(() -> lab.now().nodes().values().stream().allMatch(NodeSnapshot::hasKnownValue));
      lab.pulse();
      model.steps().back();

      assertRefuses(lab, CLUSTER.text("resume.external"));

      model.timeline().backToLive();
      model.operations().operate("n1", 1);
      lab.until(() -> lab.value("n2") == 2);
      assertThat(model.gate().canAct()).isTrue();
    }
  }

  private static void assertRefuses(PulsedLab lab, String reason) {
    var model = lab.model();
    lab.pulse();
    var cluster = model.cluster();
    var shown = model.timeline().place();
    assertThat(model.gate().obstacleProperty().get()).isEqualTo(reason);

    model.operations().operate("n1", 1);
    model.nodes().crash("n2");
    lab.pulse();

    assertThat(lab.caption().text()).isEqualTo(reason);
    assertThat(model.cluster()).isSameAs(cluster);
    assertThat(model.timeline().place()).isEqualTo(shown);
    assertThat(cluster.journal().latest().down()).isEmpty();
  }
}
