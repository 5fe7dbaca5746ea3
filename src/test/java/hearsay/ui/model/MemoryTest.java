package hearsay.ui.model;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.NodeSnapshot.Lifecycle;
import hearsay.ui.model.message.Caption;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What nodes remember, as the view model offers it: a log, none, or the bug to be watched.
class MemoryTest {
  private PulsedLab lab;

  @BeforeEach
  void start() throws IOException {
    lab = new PulsedLab(settings());
  }

  @AfterEach
  void stop() {
    lab.close();
  }

  @Test
  void aChangeOfStorageKeepsTheSteps() {
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n1") == 1);

    lab.model().choice().askForLog(false);
    lab.pulse();
    assertThat(lab.value("n1")).isEqualTo(1);

    lab.model().choice().askForLog(true);
    lab.pulse();
    assertThat(isLogged()).isTrue();
    assertThat(lab.value("n1")).isEqualTo(1);
  }

  @Test
  void aClickAfterACrashTakesThePlaceOfTheOfferToRestart() {
    lab.model().nodes().crash("n1");
    var offer = lab.model().verdict().restartProperty();
    lab.until(() -> offer.get().equals("n1"));

    lab.model().operations().operate("n2", 1);

    lab.until(() -> offer.get().isEmpty());
  }

  @Test
  void withALogANodeComesBackWithWhatItAcknowledged() {
    startOverWithLog();
    lab.model().operations().operate("n2", 1);
    lab.until(() -> lab.value("n2") == 1);
    lab.model().nodes().crash("n1");
    lab.model().nodes().crash("n3");
    lab.model().nodes().crash("n2");
    lab.until(() -> lab.lifecycle("n2") == Lifecycle.CRASHED);

    lab.model().captionActions().run(new Caption.Restart("n2"));

    lab.until(() ->
        lab.model()
            .verdict()
            .verdictProperty()
            .get()
            .detail()
            .equals(LAB.text("back.log", "n2", 1)));
    assertThat(lab.value("n2")).isEqualTo(1);
  }

  @Test
  void theRuleChangesWithoutTheLog() {
    startOverWithLog();

    lab.model().choice().askFor(Rule.VERSIONED);

    lab.until(() -> lab.now().rule() == Rule.VERSIONED);
    assertThat(isLogged()).isTrue();
    assertThat(lab.caption().text())
        .isEqualTo(LAB.text("choice.fresh", LAB.text("rule.versioned"), 1));
  }

  @Test
  void amnesiaIsSwitchedOnPurposeAndNamedSo() {
    lab.model().amnesia().toggle();

    lab.until(() -> lab.model().amnesia().onProperty().get());
    assertThat(lab.caption().text()).isEqualTo(LAB.text("amnesia.on"));

    lab.model().nodes().crash("n2");
    lab.model().nodes().restart("n2");
    lab.until(() ->
        lab.model()
            .verdict()
            .verdictProperty()
            .get()
            .detail()
            .equals(LAB.text("back.amnesia", "n2")));

    lab.model().amnesia().toggle();
    lab.until(() -> !lab.model().amnesia().onProperty().get());
  }

  @Test
  void whoKeepsALogCantForget() {
    startOverWithLog();
    lab.until(() -> !lab.model().amnesia().obstacleProperty().get().isEmpty());

    lab.model().amnesia().toggle();
    lab.pulse();

    assertThat(lab.model().amnesia().obstacleProperty().get()).isEqualTo(LAB.text("amnesia.log"));
    assertThat(lab.model().amnesia().onProperty().get()).isFalse();
  }

  private void startOverWithLog() {
    lab.model().choice().askForLog(true);
    lab.until(() -> lab.now().environment().isLogged() && lab.now().nodes().size() == 3);
    lab.until(this::isLogged);
  }

  private boolean isLogged() {
    return lab.model().choice().loggedProperty().get();
  }

  private static ClusterSettings settings() {
    return new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1);
  }
}
