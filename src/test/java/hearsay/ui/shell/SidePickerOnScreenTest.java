package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.ui.model.settings.DetailLevel;
import java.util.Set;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class SidePickerOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab = new LabOnScreen(ClusterSettings.of(5), DetailLevel.LECTURE);

  @BeforeEach
  void open() {
    lab.click("#partition");
    lab.click("#pick");
    lab.until(() -> lab.isShown("#pick-1"));
  }

  private void untilSide(String... nodes) {
    lab.untilSnapshot(
        now -> now.groups().stream().anyMatch(side -> side.members().equals(Set.of(nodes))));
    lab.until(() -> !lab.isShown(".partition-panel") && previewed() == 0);
  }

  private int previewed() {
    return lab.viewModel().links().previewProperty().get().size();
  }

  @Test
  void clicksPreviewASideAndTheButtonSplitsItOff() {
    lab.click("#pick-1");
    lab.click("#pick-4");
    lab.until(() -> previewed() == 12);
    assertThat(lab.severed()).isEmpty();

    lab.click("#splitOff");
    untilSide("n1", "n4");
  }

  @Test
  void shiftClickPicksARange() {
    lab.click("#pick-2");
    // The headless robot's clicks carry no modifiers.
    var click =
        new MouseEvent(
            MouseEvent.MOUSE_CLICKED,
            0,
            0,
            0,
            0,
            MouseButton.PRIMARY,
            1,
            /* shiftDown= */ true,
            false,
            false,
            false,
            false,
            false,
            false,
            false,
            false,
            true,
            null);
    lab.run(() -> lab.node("#pick-4").fireEvent(click));
    lab.robot().type(KeyCode.ENTER);

    untilSide("n2", "n3", "n4");
  }

  @Test
  void keysPickNodesAndNeitherUpdateNorPause() {
    lab.robot().type(KeyCode.DIGIT2, KeyCode.RIGHT, KeyCode.RIGHT, KeyCode.SPACE);
    lab.robot().push(KeyCode.SHIFT, KeyCode.RIGHT).type(KeyCode.ENTER);

    untilSide("n2", "n4", "n5");
    assertThat(lab.values()).containsOnly(0L);
    lab.untilSnapshot(now -> !now.isPaused());
  }

  @Test
  void escapeCutsNothingAndTheMenuOpensWithItsOffersAgain() {
    lab.click("#pick-2");
    lab.robot().type(KeyCode.ESCAPE);
    lab.until(() -> !lab.isShown(".partition-panel") && previewed() == 0);

    lab.click("#partition");
    lab.until(() -> lab.isShown("#halves"));
    assertThat(lab.severed()).isEmpty();
  }
}
