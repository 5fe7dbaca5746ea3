package hearsay.ui.graph.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.shell.LabOnScreen;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class WaitingOnScreenTest {
  private static final Texts TEXTS = Texts.of(Chip.class);

  private static final long MINUTE_NANOS = 60_000_000_000L;

  @RegisterExtension
  final LabOnScreen lab =
      new LabOnScreen(new ClusterSettings(5, Rule.PN, Topology.MESH, 0, 1), DetailLevel.LECTURE);

  @Test
  void mouseAndKeyboardDeliverDropDuplicateAndSend() {
    lab.viewModel().cluster().manual().setOn(true);
    lab.increment();
    lab.until(() -> lab.isShown("#waiting-m1-n5"));
    assertThat(lab.onFx(() -> lab.node("#waiting-m1-n2").getAccessibleText()))
        .isEqualTo(TEXTS.get("described", "m1", "n1", "n2") + ": n1 1");

    lab.run(() -> lab.node("#node-n2").requestFocus());
    lab.robot().type(KeyCode.LEFT);
    lab.until(() ->
        String.valueOf(lab.stage().getScene().getFocusOwner().getId()).startsWith("waiting-"));

    lab.click("#waiting-m1-n2");
    lab.until(() -> lab.values().equals(List.of(1L, 1L, 0L, 0L, 0L)));

    lab.robot().moveTo("#waiting-m1-n3");
    lab.until(() -> lab.isShown("#waiting-duplicate"));
    lab.run(() -> ((Button) lab.node("#waiting-duplicate")).fire());
    lab.until(() -> lab.isShown("#waiting-m1-n3-1"));

    lab.run(() -> lab.node("#waiting-m1-n4").requestFocus());
    lab.robot().type(KeyCode.DELETE);
    lab.until(() -> !lab.isShown("#waiting-m1-n4"));
    lab.robot().type(KeyCode.ENTER); // the focus has moved to the oldest message
    lab.until(() -> lab.values().equals(List.of(1L, 1L, 1L, 0L, 0L)));

    lab.run(() -> ((Button) lab.node("#card-menu-n2")).fire());
    lab.until(() -> item(TEXTS.get("send")).isPresent());
    lab.run(() -> {
      var send = (Menu) item(TEXTS.get("send")).orElseThrow();
      send.getItems().stream().filter(it -> it.getText().equals("n4")).forEach(MenuItem::fire);
      send.getParentPopup().hide();
    });
    lab.click("#waiting-m2-n4");
    lab.until(() -> lab.values().equals(List.of(1L, 1L, 1L, 1L, 0L)));
    assertThat(lab.onFx(() -> lab.now().cutLinks())).isEmpty();
  }

  @Test
  void aMessageInThePastCanBeClickedAndLeavesNothingThatBlocksClicks() {
    var model = lab.viewModel();
    model.cluster().manual().setOn(true);
    lab.increment();
    lab.click("#waiting-m1-n2");
    lab.until(() -> lab.values().equals(List.of(1L, 1L, 0L, 0L, 0L)));
    lab.run(model.steps()::back);
    lab.until(() -> lab.isShown("#waiting-m1-n2"));

    lab.click("#waiting-m1-n3");

    lab.until(() -> lab.values().equals(List.of(1L, 0L, 1L, 0L, 0L)) && !model.isBusy());
    lab.run(model.steps()::back);
    lab.until(() -> lab.isShown("#waiting-m1-n3"));
    lab.run(model.steps()::back);
    lab.until(() -> !lab.isShown("#waiting-m1-n3"));
    var controls =
        lab.onFx(
            () -> List.copyOf(lab.node(".waiting-actions").getParent().getChildrenUnmodifiable()));
    assertThat(controls).noneMatch(it -> it.isVisible() && !it.isMouseTransparent());
  }

  @Test
  void theKeyboardReachesTheMessagesBehindAnother() {
    var manual = lab.viewModel().cluster().manual();
    manual.setOn(true);
    for (var i = 0; i < 9; i++) {
      manual.send("n1", List.of("n2"));
    }
    var last = TEXTS.get("described", "m9", "n1", "n2");
    lab.until(() -> lab.now().waiting().size() == 9 && more().isPresent());

    lab.run(() -> more().orElseThrow().requestFocus());
    lab.robot().type(KeyCode.ENTER);
    lab.until(() -> item(last).isPresent());
    lab.run(() -> {
      var message = (Menu) item(last).orElseThrow();
      message.getItems().getFirst().fire();
      message.getParentPopup().hide();
    });

    lab.until(() -> lab.now().waiting().size() == 8);
    assertThat(lab.onFx(() -> lab.now().waiting()))
        .extracting(InFlightMessage::name)
        .doesNotContain("m9");
  }

  private Optional<Node> more() {
    return lab.node("#graph").lookupAll(".waiting-message").stream()
        .filter(button -> button.getId().endsWith("-more"))
        .findFirst();
  }

  @Test
  void aMovingMessageStopsForItsMenuAndCanBeHeld() {
    var link = new Link("n1", "n2");
    var cluster = lab.viewModel().cluster();
    cluster.linkEditor().setFaults(Map.of(link, new LinkFaults(false, MINUTE_NANOS, 0, 0, 0, 0)));
    // Without other links, n2 cannot hear of the update through a third node.
    lab.run(() ->
        lab.viewModel()
            .links()
            .cut(Set.of(new Link("n2", "n3"), new Link("n2", "n4"), new Link("n2", "n5"))));
    lab.until(() -> lab.now().cutLinks().size() >= 3 && !lab.viewModel().isBusy());
    var middle = lab.middle(link);
    lab.increment();
    lab.until(() ->
        lab.now().flights().values().stream()
            .anyMatch(it -> it.link().equals(link) && lab.now().wouldChangeReceiver(it)));

    lab.robot().clickOn(middle, MouseButton.SECONDARY);
    lab.until(() -> item(TEXTS.get("hold")).isPresent() && lab.now().isPaused());
    lab.run(() -> {
      var hold = item(TEXTS.get("hold")).orElseThrow();
      hold.fire();
      hold.getParentPopup().hide();
    });

    lab.until(() -> lab.isShown("#waiting-m1-n2") && !lab.now().isPaused());
    assertThat(lab.onFx(() -> lab.now().waiting()))
        .extracting(InFlightMessage::link)
        .containsExactly(link);
    lab.click("#waiting-m1-n2");
    lab.until(() -> lab.values().get(1) == 1);
  }

  private static Optional<MenuItem> item(String text) {
    return Window.getWindows().stream()
        .filter(ContextMenu.class::isInstance)
        .flatMap(menu -> ((ContextMenu) menu).getItems().stream())
        .filter(item -> text.equals(item.getText()))
        .findFirst();
  }
}
