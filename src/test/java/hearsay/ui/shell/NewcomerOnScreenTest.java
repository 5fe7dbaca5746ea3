package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.StageView;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class NewcomerOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(ClusterSettings.of(5).withSomeDiscovery(), DetailLevel.LECTURE);

  @Test
  void aNewcomerIsDrawnOnceAndLeavesTheSelectedNodeOpen() {
    var model = lab.viewModel();
    lab.run(() -> model.appearance().stageProperty().set(StageView.INSIDE));
    lab.run(() -> model.selection().selectedNodeProperty().set("n1"));
    lab.until(() -> lab.isShown("#discovery-server"));
    lab.click("#discovery-server");
    lab.until(() -> lab.now().isDiscoveryDown());

    lab.run(() -> model.choice().shape().addOne());

    lab.until(() -> lab.isShown("#node-n6") && lab.isShown("#crash-n1"));
    assertThat(lab.onFx(() -> lab.node("#graph").lookupAll(".card"))).hasSize(6);
  }
}
