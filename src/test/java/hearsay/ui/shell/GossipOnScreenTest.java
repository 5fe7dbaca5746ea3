package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.GossipSettings;
import hearsay.ui.model.settings.DetailLevel;
import javafx.scene.control.Spinner;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class GossipOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab = new LabOnScreen(ClusterSettings.of(3), DetailLevel.LECTURE);

  @BeforeEach
  void openFromTheMenu() {
    lab.run(() -> lab.window().actions().get("network.gossip").run());
    lab.until(() -> lab.isShown("#gossipApply") && isInViewport("#gossipApply"));
  }

  private boolean isInViewport(String id) {
    var pane = lab.node("#faultsScroll");
    var node = lab.node(id);
    return pane.localToScene(pane.getLayoutBounds())
        .contains(node.localToScene(node.getLayoutBounds()));
  }

  @Test
  void applyChangesTheAntiEntropyInterval() {
    var before = lab.now().environment().gossip();
    assertThat(lab.node("#gossipApply").isDisabled()).isTrue();

    lab.run(() -> ((Spinner<?>) lab.node("#syncInterval")).increment());
    lab.click("#gossipApply");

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
