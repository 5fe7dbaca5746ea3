package hearsay.ui.model.setup;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.GossipSettings;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GossipChangeTest {
  private PulsedLab lab;

  @BeforeEach
  void start() throws IOException {
    lab = new PulsedLab();
  }

  @AfterEach
  void stop() {
    lab.close();
  }

  @Test
  void changingGossipKeepsTheStates() {
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n3") == 1);
    var wanted = new GossipSettings(2, 500, 1);

    lab.model().choice().gossip().changeTree(_ -> wanted);

    lab.until(() -> lab.model().choice().setup().gossip().equals(wanted));
    assertThat(lab.model().cluster().settings().gossip()).isEqualTo(wanted);
    lab.until(() -> lab.value("n1") == 1 && lab.value("n3") == 1);
  }

  @Test
  void updatesDuringTheChangeAreApplied() {
    lab.model().operations().operate("n1", 1);
    lab.model().choice().gossip().changeTree(_ -> new GossipSettings(2, 500, 1));
    lab.model().operations().operate("n2", 1);

    lab.until(() -> lab.model().choice().setup().gossip().fanout() == 2);
    lab.until(() -> lab.value("n1") == 2 && lab.value("n3") == 2);
  }

  @Test
  void startingOverKeepsTheStepsBeforeAndAfterTheChange() {
    var model = lab.model();
    model.links().apply(model.partitions().halves().cut());
    lab.until(() -> !lab.now().cutLinks().isEmpty());
    model.operations().operate("n1", 1);
    lab.until(() -> lab.value("n1") == 1);
    model.choice().gossip().changeTree(_ -> new GossipSettings(2, 500, 1));
    lab.until(() -> model.choice().setup().gossip().fanout() == 2 && !model.isBusy());
    model.links().healAll();
    lab.until(() -> lab.now().cutLinks().isEmpty() && lab.now().isAgreed());

    model.choice().startOver();

    lab.until(() -> lab.value("n1") == 0);
    model.steps().back();
    lab.pulse();
    assertThat(lab.value("n1")).isEqualTo(1);
    assertThat(model.steps().listProperty().get().steps()).hasSize(3);
  }

  @Test
  void theStepsAreKeptAfterTwoChangesWithANodeDown() {
    var model = lab.model();
    model.operations().operate("n1", 1);
    lab.until(() -> lab.value("n3") == 1);
    model.nodes().crash("n2");
    lab.until(() -> !lab.now().down().isEmpty());

    for (int fanout : new int[] {1, 2}) {
      model.choice().gossip().changeTree(_ -> new GossipSettings(fanout, 500, 1));
      lab.until(() -> model.choice().setup().gossip().fanout() == fanout && !model.isBusy());
    }

    assertThat(model.steps().listProperty().get().steps())
        .map(Object::toString)
        .containsExactly("add 1 at n1", "crash n2");
    assertThat(lab.now().down()).hasSize(1);
  }
}
