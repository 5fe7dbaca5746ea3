package hearsay.ui.shell;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.CHART;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.ui.model.experiment.Trials;
import hearsay.ui.model.settings.DetailLevel;
import javafx.scene.control.Spinner;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What is measured is what stands beside it.
@Tag("long")
class MeasureOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab = new LabOnScreen(ClusterSettings.of(3), DetailLevel.EXPERT);

  @BeforeEach
  void open() {
    lab.robot().clickOn("#tab-measure");
    lab.until(() -> lab.isShown("#runTrials"));
  }

  @Test
  void changedGossipIsAppliedBeforeItIsMeasuredAndTheTimeBeforeStays() {
    lab.click("#runTrials");
    lab.until(() -> lab.viewModel().trials().runs().size() == Trials.RUNS);

    lab.run(() -> ((Spinner<?>) lab.node("#fanout")).increment());
    lab.until(() -> !lab.isShown("#runTrials") && lab.isShown("#gossipApplyFirst"));
    lab.click("#gossipApplyFirst");

    lab.until(() -> lab.isShown("#runTrials") && lab.isShown("#trialsBefore"));
    assertThat(lab.text("#trialsBefore"))
        .containsPattern(CHART.pattern("trials.result", ANY, ANY, ANY, ANY));
  }

  @Test
  void enterAppliesANumberAndGivesTheDigitsBack() {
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
