package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.story.BundledLecture;
import javafx.geometry.Insets;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class VersionLabelOnScreenTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void versionLosesItsBoxWhenItReturnsToTheHeader() {
    var model = lab.viewModel();
    lab.run(() -> model.run().present(BundledLecture.REPLICAS, 0));
    lab.until(model.appearance().presenting()::get);
    lab.run(() -> model.steps().goToScene(3));
    lab.until(() -> lab.isShown("#node-n2 .foot > .version") && !model.isBusy());
    lab.robot().type(KeyCode.ESCAPE);
    lab.until(() -> !model.appearance().presenting().get());

    lab.robot().type(KeyCode.PAGE_UP);
    lab.until(() -> lab.isShown("#node-n5 .header > .version") && !model.isBusy());

    lab.run(() -> {
      var graph = lab.node("#graph");
      graph.applyCss();
      assertThat(graph.lookupAll(".version"))
          .hasSize(5)
          .map(Label.class::cast)
          .allSatisfy(version -> {
            assertThat(version.getBackground()).isNull();
            assertThat(version.getPadding()).isEqualTo(Insets.EMPTY);
          });
    });
  }
}
