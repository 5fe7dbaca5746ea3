package hearsay.ui.graph.card;

import static hearsay.ui.OnFx.onFx;
import static hearsay.ui.OnFx.until;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.description.CartText;
import hearsay.journal.event.StoredText;
import hearsay.journal.event.Topology;
import hearsay.ui.BlockedHistory;
import hearsay.ui.OnFx;
import hearsay.ui.graph.GraphView;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.command.NodeCommands;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.shell.theme.LabTheme;
import java.io.IOException;
import java.util.List;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/// Operates the cards of a real OR-Set cluster.
@ExtendWith(ApplicationExtension.class)
@SuppressWarnings("NullAway.Init")
@Tag("long")
class CartCardsTest {
  private static final Texts CART = Texts.of(CartFace.class, "cart");

  private LabViewModel model;
  private GraphView view;

  @Start
  void open(Stage stage) throws IOException {
    var settings = new ClusterSettings(3, Rule.OR_SET, Topology.MESH, 0, 1);
    model = new LabViewModel(Cluster.start(settings), LabSettings.DEFAULT);
    view = new GraphView(model);
    stage.setScene(new Scene(view, 1000, 600));
    LabTheme.apply(stage.getScene(), model.appearance());
    stage.show();
  }

  @AfterEach
  void close() {
    OnFx.close(model);
  }

  @Test
  void buttonsAddAddAgainAndRemove() {
    press("add-milk-n1");
    until(model, () -> texts("item-milk-n2").equals(List.of("milk", "n1·1")));
    assertThat(onFx(() -> button("add-milk-n2").getAccessibleText()))
        .isEqualTo(CART.get("add.again", "milk", "n2"));

    press("add-milk-n1");
    until(model, () -> texts("item-milk-n2").contains("n1·2"));

    press("remove-milk-n2");
    until(model, () -> !button("remove-milk-n1").isVisible());
    assertThat(onFx(() -> view.getScene().getFocusOwner().getId())).isEqualTo("add-milk-n2");
  }

  @Test
  void clickOnAnItemAddsOrRemovesIt(FxRobot robot) {
    until(model, () -> view.lookup("#item-eggs-n1") != null);

    robot.clickOn("#item-eggs-n1");

    until(model, () -> texts("item-eggs-n2").equals(List.of("eggs", "n1·1")));
    assertThat(onFx(() -> view.lookupAll(".item-picture"))).isNotEmpty();

    robot.clickOn("#item-eggs-n2");

    until(model, () -> view.lookupAll(".item-picture").isEmpty());
  }

  @Test
  void historyShowsTheEarlierCartAndLocksItsButtonsOnlyIfItCannotContinue() {
    press("add-eggs-n1");
    until(model, () -> button("remove-eggs-n3").isVisible());
    long withEggs = onFx(() -> model.snapshotProperty().get().position());
    press("remove-eggs-n1");
    until(model, () -> !button("remove-eggs-n3").isVisible());

    onFx(() -> run(() -> model.timeline().seek(withEggs)));

    until(model, () -> button("remove-eggs-n3").isVisible());
    assertThat(onFx(() -> button("remove-eggs-n3").isDisabled())).isFalse();

    onFx(() -> run(() -> model.gate().follow(new BlockedHistory())));

    until(model, () -> button("remove-eggs-n3").isDisabled());
    assertThat(onFx(() -> button("add-milk-n3").isDisabled())).isTrue();
  }

  @Test
  void aButtonInThePastContinuesTheRunFromThere() {
    press("add-eggs-n1");
    until(model, () -> button("remove-eggs-n3").isVisible());
    onFx(() -> run(model.steps()::back));
    until(model, () -> !button("remove-eggs-n3").isVisible());

    press("add-milk-n1");

    until(model, () -> button("remove-milk-n3").isVisible());
    assertThat(onFx(() -> button("remove-eggs-n3").isVisible())).isFalse();
  }

  @Test
  void historyDoesNotShowALaterRefusal() {
    press("add-eggs-n1");
    until(model, () -> button("remove-eggs-n3").isVisible());
    onFx(() -> run(() -> model.operations().operate("n1", new Operation.Remove(Item.MILK))));
    until(model, () -> model.operations().refusals().containsKey("n1"));
    var refusal = onFx(() -> StoredText.translate(model.operations().refusals().get("n1")));
    until(model, () -> isShown(refusal));

    onFx(() -> run(model.steps()::back));

    until(model, () -> !button("remove-eggs-n3").isVisible());
    assertThat(onFx(() -> isShown(refusal))).isFalse();
  }

  private boolean isShown(String text) {
    return view.lookupAll("*").stream()
        .anyMatch(
            it -> it instanceof Label label && it.isVisible() && text.equals(label.getText()));
  }

  @Test
  void crashedNodeOffersOnlyARestart() {
    press("add-milk-n1");
    onFx(() -> run(() -> model.nodes().crash("n2")));
    until(model, () -> button("add-milk-n2") == null);

    press("restart-n2");

    until(model, () -> button("remove-milk-n2") != null && button("remove-milk-n2").isVisible());
  }

  @Test
  void menuSetsTheClock() {
    until(model, () -> view.lookup("#clock-n2") != null);
    var slow = CartText.clockName(NodeCommands.CLOCK_OFFSETS_MILLIS.getFirst());
    var node = onFx(() -> model.snapshotProperty().get().node("n2").orElseThrow());

    onFx(() -> run(ClockMenu.of(node, model.nodes()).getItems().getFirst()::fire));

    until(model, () -> ((Label) view.lookup("#clock-n2")).getText().contains(slow));
  }

  private void press(String id) {
    until(model, () -> view.lookup("#" + id) instanceof Button button && button.isVisible());
    onFx(() -> run(button(id)::requestFocus) && run(button(id)::fire));
  }

  private static boolean run(Runnable action) {
    action.run();
    return true;
  }

  private Button button(String id) {
    return (Button) view.lookup("#" + id);
  }

  private List<String> texts(String id) {
    return view.lookup("#" + id).lookupAll(".cart-text").stream()
        .map(text -> ((Text) text).getText())
        .toList();
  }
}
