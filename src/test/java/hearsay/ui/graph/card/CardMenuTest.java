package hearsay.ui.graph.card;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.shell.LabOnScreen;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class CardMenuTest {
  @RegisterExtension final LabOnScreen lab = new LabOnScreen();

  @Test
  void hasTheWindowsFontSizeWhateverTheCards() {
    lab.until(() -> lab.isShown("#card-menu-n2"));

    lab.run(() -> ((Button) lab.node("#card-menu-n2")).fire());

    lab.until(() -> !fontSizes().isEmpty());
    assertThat(lab.onFx(CardMenuTest::fontSizes))
        .containsOnly(lab.viewModel().appearance().textSize().get());
  }

  private static List<Double> fontSizes() {
    return Window.getWindows().stream()
        .filter(ContextMenu.class::isInstance)
        .flatMap(menu -> menu.getScene().getRoot().lookupAll(".menu-item > .label").stream())
        .map(it -> ((Label) it).getFont().getSize())
        .toList();
  }
}
