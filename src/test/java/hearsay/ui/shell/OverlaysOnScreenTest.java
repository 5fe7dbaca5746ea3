package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.graph.legend.GraphSymbol;
import hearsay.ui.model.settings.DetailLevel;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What lies over the graph: the menu of partitions and the sheet.
@Tag("long")
class OverlaysOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          new ClusterSettings(5, Rule.VERSIONED, Topology.MESH, 0, 1), DetailLevel.LECTURE);

  @Test
  void theMenuOfPartitionsSwallowsKeysThatAreNotItsOwn() {
    lab.click("#partition");
    lab.until(() -> lab.isShown("#halves"));

    lab.robot().type(KeyCode.DIGIT2, KeyCode.E, KeyCode.ESCAPE, KeyCode.DIGIT1);

    lab.until(() -> lab.shownValues().stream().allMatch("1"::equals));
    assertThat(lab.now().operations().recentRequests())
        .extracting(click -> click.node())
        .containsExactly("n1");
    assertThat(lab.onFx(() -> lab.viewModel().appearance().levelProperty().get()))
        .isEqualTo(DetailLevel.LECTURE);
  }

  @Test
  void enterChoosesInTheMenuOfPartitionsThoughClicksAreArmed() {
    lab.run(() -> lab.viewModel().operations().arm("n1", 1));
    lab.click("#partition");
    lab.until(() -> lab.isShown("#halves"));

    lab.robot().moveTo("#halves").type(KeyCode.ENTER);

    lab.until(() -> !lab.severed().isEmpty());
    assertThat(lab.onFx(() -> lab.viewModel().operations().armed())).containsOnlyKeys("n1");
  }

  @Test
  void theSheetExplainsOnlyTheSignsOfTheRuleThatRuns() {
    lab.robot().type(KeyCode.F1);

    lab.until(() -> lab.isShown(GraphSymbol.NEWS.meaning()));
    assertThat(lab.isShown(GraphSymbol.REPAIR.meaning())).isFalse();
  }
}
