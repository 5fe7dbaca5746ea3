package hearsay.ui.model.setup;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResetPromptTest {
  @Test
  void emptyClusterIsReplacedWithoutAPrompt() throws IOException {
    try (var lab = new PulsedLab()) {
      settle(lab);
      lab.model().choice().askFor(Rule.LWW);
      assertThat(question(lab)).isEmpty();
      lab.until(() -> lab.now().rule().equals(Rule.LWW));

      settle(lab);
      lab.model().choice().askFor(TwinVariant.of(Rule.OR_SET));
      assertThat(question(lab)).isEmpty();
      lab.until(lab.model().twin()::isRunning);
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

      model.choice().askFor(Rule.VERSIONED);

      assertThat(model.gate().confirmation().answerProperty().get())
          .isEqualTo(LAB.text("choice.switch"));
    }
  }

  @Test
  void comparisonSaysThatItCorrectsAWrongClock() throws IOException {
    try (var lab = new PulsedLab(new ClusterSettings(3, Rule.LWW, Topology.MESH, 0, 1))) {
      lab.model().nodes().setClockOffset("n1", 10_000);
      settle(lab);

      lab.model().choice().askFor(TwinVariant.of(Rule.OR_SET));

      var emptied = LAB.text("choice.beside.cart", ClusterChoice.name(Rule.OR_SET));
      assertThat(question(lab)).isEqualTo(LAB.text("choice.clocks", emptied));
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
