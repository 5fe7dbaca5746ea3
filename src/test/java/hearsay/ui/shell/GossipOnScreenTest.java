package hearsay.ui.shell;

import hearsay.cluster.settings.ClusterSettings;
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
  private final LabOnScreen lab = new LabOnScreen(ClusterSettings.of(3), DetailLevel.EXPERT);

  @BeforeEach
  void open() {
    lab.robot().clickOn("#tab-faults");
    lab.until(() -> lab.isShown("#fanout"));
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
