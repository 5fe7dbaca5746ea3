package hearsay.viz.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.ClusterSettings;
import hearsay.crdt.CounterRule;
import hearsay.journal.event.Topology;
import hearsay.lab.LabViewModel.Level;
import java.util.List;
import javafx.scene.control.Spinner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What is written into the settings of gossip.
class MeasureOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(new ClusterSettings(3, CounterRule.PN, Topology.MESH, 0, 1), Level.EXPERT);

  @Test
  void aFieldSaysTheNumberThatCountsWhateverWasWritten() {
    lab.click("#tab-measure");
    lab.until(() -> lab.node("#syncInterval") instanceof Spinner);

    assertThat(List.of("0", "-5", "abc", "99999999999", "", " 300 "))
        .map(this::written)
        .containsExactly("20", "20", "20", "10000", "10000", "300");
  }

  private String written(String text) {
    var field = (Spinner<?>) lab.node("#syncInterval");
    return lab.onFx(
        () -> {
          field.getEditor().setText(text);
          field.commitValue();
          assertThat(field.getValue()).hasToString(field.getEditor().getText());
          return field.getEditor().getText();
        });
  }
}
