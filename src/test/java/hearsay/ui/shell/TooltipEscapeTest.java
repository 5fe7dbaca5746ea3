package hearsay.ui.shell;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.ui.model.settings.DetailLevel;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class TooltipEscapeTest {
  @RegisterExtension
  private final LabOnScreen lab = new LabOnScreen(ClusterSettings.of(3), DetailLevel.LECTURE);

  @Test
  void escapeClosesThePartitionMenuWhileATooltipIsShown() {
    lab.click("#partition");
    lab.until(() -> lab.isShown("#halves"));
    lab.robot().moveBy(1, 0);
    lab.until(() -> Window.getWindows().stream().anyMatch(Tooltip.class::isInstance));

    lab.robot().type(KeyCode.ESCAPE);

    lab.until(() -> !lab.isShown("#halves"));
  }
}
