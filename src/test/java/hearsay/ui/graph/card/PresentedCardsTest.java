package hearsay.ui.graph.card;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.settings.StageView;
import hearsay.ui.shell.LabOnScreen;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class PresentedCardsTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @BeforeEach
  void presentInside() {
    var appearance = lab.viewModel().appearance();
    lab.run(() -> appearance.stageProperty().set(StageView.INSIDE));
    lab.until(() -> lab.isShown("#crash-n1") && hasOpacity("n1", 1));
    lab.run(() -> appearance.projectorProperty().set(true));
    lab.click("#plus-n3");
    lab.until(() -> lab.text("#value-n1").equals("1") && hasOpacity("n1", 0));
  }

  @Test
  void portAndCrashAppearUnderThePointerWithoutMovingAnything() {
    var before = lab.onFx(this::places);

    lab.robot().moveTo("#value-n1");

    // The click has left the focus in n3.
    lab.until(() -> hasOpacity("n1", 1) && hasOpacity("n2", 0) && hasOpacity("n3", 0));
    assertThat(lab.onFx(this::places)).isEqualTo(before);
  }

  @Test
  void keyboardFocusRevealsThem() {
    lab.robot().moveTo("#value-n2");
    lab.run(() -> lab.node("#minus-n1").requestFocus());

    lab.robot().type(KeyCode.TAB);

    lab.until(() -> hasOpacity("n1", 1));
    lab.run(() -> lab.node("#graph").requestFocus());
    lab.until(() -> hasOpacity("n1", 0));
  }

  @Test
  void crashedCardKeepsRestart() {
    lab.click("#crash-n1");
    lab.robot().moveTo("#value-n2");

    lab.until(() -> lab.isShown("#restart-n1") && hasOpacity("n2", 1));
    assertThat(lab.onFx(() -> lab.node("#restart-n1").getOpacity())).isEqualTo(1);
  }

  private boolean hasOpacity(String node, double opacity) {
    return Stream.of("#port-", "#crash-")
        .allMatch(it -> lab.node(it + node).getOpacity() == opacity);
  }

  private List<Bounds> places() {
    return Stream.of("#node-n1", "#name-n1", "#port-n1", "#plus-n1", "#crash-n1")
        .map(lab::node)
        .map(it -> it.localToScene(it.getLayoutBounds()))
        .toList();
  }
}
