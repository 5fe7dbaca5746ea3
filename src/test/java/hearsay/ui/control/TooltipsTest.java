package hearsay.ui.control;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.shell.LabOnScreen;
import java.util.List;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class TooltipsTest {
  @RegisterExtension final LabOnScreen lab = new LabOnScreen();

  private static List<Window> openTooltips() {
    return Window.getWindows().stream().filter(Tooltip.class::isInstance).toList();
  }

  @Test
  void noTooltipIsInTheWayWhenThePointerMovesOnToAnotherButton() {
    lab.until(() -> lab.isShown("#minus-n2"));
    lab.robot().moveTo("#projector");
    lab.until(() -> !openTooltips().isEmpty());

    var open =
        lab.onFx(() -> {
          var minus = lab.node("#minus-n2");
          lab.node("#projector").fireEvent(LabOnScreen.mouse(MouseEvent.MOUSE_EXITED, 0, 0));
          minus.fireEvent(LabOnScreen.mouse(MouseEvent.MOUSE_ENTERED, 0, 0));
          minus.fireEvent(LabOnScreen.mouse(MouseEvent.MOUSE_MOVED, 0, 0));
          return openTooltips();
        });

    assertThat(open).isEmpty();
  }
}
