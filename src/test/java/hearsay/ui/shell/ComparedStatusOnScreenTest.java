package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.setup.ComparisonVariant;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The headings and message bars of two clusters side by side.
@Tag("long")
class ComparedStatusOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1), DetailLevel.EXPLORE);

  @BeforeEach
  void compare() {
    lab.run(() -> lab.viewModel().choice().askFor(ComparisonVariant.of(Rule.VERSIONED)));

    lab.until(() -> lab.isShown("#twin #words"));
  }

  @Test
  void neitherSideShowsATiming() {

    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> !lab.viewModel().status().costProperty().get().text().isEmpty());
    // Only a wide bar has room for a cost.
    lab.run(() -> ((Region) lab.node("#pill")).setMinWidth(3_000));
    lab.until(() -> has("#pill", "wide"));

    assertThat(lab.isShown("#cost")).isFalse();
    assertThat(lab.onFx(() -> label("#twinHere").getGraphic() == null)).isTrue();
    assertThat(lab.onFx(() -> label("#twinThere").getGraphic() == null)).isTrue();

    lab.run(() -> lab.viewModel().comparison().end());
    lab.until(() -> lab.isShown("#cost"));
  }

  private boolean has(String id, String pseudoClass) {
    return lab.node(id).getPseudoClassStates().contains(PseudoClass.getPseudoClass(pseudoClass));
  }

  private Label label(String id) {
    return (Label) lab.node(id);
  }
}
