package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.GossipSettings;
import hearsay.ui.model.settings.DetailLevel;
import javafx.scene.control.Button;
import javafx.scene.control.Spinner;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class GossipOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab = new LabOnScreen(ClusterSettings.of(3), DetailLevel.EXPERT);

  @BeforeEach
  void open() {
    lab.robot().clickOn("#tab-faults");
    lab.until(() -> lab.isShown("#fanout"));
  }

  @Test
  void applyChangesTheAntiEntropyInterval() {
    var before = lab.now().environment().gossip();
    assertThat(lab.node("#gossipApply").isDisabled()).isTrue();

    lab.run(
        () -> {
          ((Spinner<?>) lab.node("#syncInterval")).increment();
          ((Button) lab.node("#gossipApply")).fire();
        });

    var wanted =
        new GossipSettings(
            before.fanout(), before.syncIntervalMillis() + 100, before.maxSyncPeers());
    lab.until(() -> lab.now().environment().gossip().equals(wanted));
    lab.until(() -> lab.node("#gossipApply").isDisabled());
  }

  @Test
  void enterAppliesANumberAndReleasesTheDigitKeys() {
    lab.run(
        () -> {
          lab.node("#fanout").requestFocus();
          ((Spinner<?>) lab.node("#fanout")).getEditor().setText("1");
        });

    lab.robot().type(KeyCode.ENTER);
    lab.until(() -> lab.viewModel().choice().gossipProperty().get().fanout() == 1);
    lab.until(() -> !lab.viewModel().isBusy());
    lab.robot().type(KeyCode.DIGIT2);

    lab.until(() -> lab.now().operations().value().signum() > 0);
  }
}
