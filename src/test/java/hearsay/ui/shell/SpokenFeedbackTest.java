package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

/// A rebuilt pane moves the focus to a new control before the next pulse gives that control a skin.
class SpokenFeedbackTest {
  @BeforeAll
  static void startToolkit() throws Exception {
    FxToolkit.registerPrimaryStage();
  }

  @Test
  void aControlHasItsNameBeforeItIsFirstDrawn() {
    assertThat(SpokenFeedback.describe(new Button("Next"))).isEqualTo("Next");
    assertThat(SpokenFeedback.describe(new CheckBox("Manual"))).isEqualTo("Manual");
  }

  @Test
  void aControlHasTheNameOfItsLabelBeforeItIsFirstDrawn() {
    var slider = new Slider();
    new Label("Delay").setLabelFor(slider);

    assertThat(SpokenFeedback.describe(slider)).isEqualTo("Delay");
  }

  @Test
  void accessibleTextReplacesTheVisibleText() {
    var close = new Button("✕");
    close.setAccessibleText("Close");

    assertThat(SpokenFeedback.describe(close)).isEqualTo("Close");
  }
}
