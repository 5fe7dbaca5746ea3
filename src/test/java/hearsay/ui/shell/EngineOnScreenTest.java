package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.process.TinyEngine;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.setup.ComparisonVariant.OtherEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// An engine that others wrote, beside ours.
@Tag("long")
class EngineOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(new ClusterSettings(2, Rule.PN, Topology.MESH, 0, 1), DetailLevel.EXPLORE);

  @Test
  void whatOneOfTwoEnginesCannotDoIsNowhereUntilItIsGone(@TempDir Path directory)
      throws IOException {
    var engine = TinyEngine.in(directory);
    assertThat(lab.isShown("#pause")).isTrue();
    lab.run(() -> {
      var twin = lab.viewModel().comparison();
      twin.setOtherEngines(List.of(new OtherEngine("Tiny 1", engine)));
      lab.viewModel().choice().askFor(twin.variants().getLast());
    });
    lab.until(() -> lab.isShown("#twin"));

    lab.until(() -> lab.node("#pause").isDisabled() && lab.node("#pace").isDisabled());
    assertThat(lab.text("#twinHere")).isEqualTo("Hearsay");
    assertThat(lab.text("#twinThere")).isEqualTo("Tiny 1");
    assertThat(lab.text("#twin #engineWords"))
        .isEqualTo("Tiny 1: a cut refuses to listen · in mood calm");

    lab.run(() -> lab.viewModel().operations().operate("n1", 3));
    lab.until(() ->
        lab
            .viewModel()
            .comparison()
            .shownProperty()
            .get()
            .snapshotProperty()
            .get()
            .running()
            .stream()
            .allMatch(node -> node.shownValue().intValueExact() == 3));

    lab.run(() -> lab.viewModel().comparison().end());
    lab.until(() -> !lab.node("#pause").isDisabled());
  }
}
