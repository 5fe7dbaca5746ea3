package hearsay.ui.shell;

import static hearsay.base.text.Wording.EVENT;
import static hearsay.base.text.Wording.GRAPH;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.NodeSnapshot.Lifecycle;
import java.util.Collections;
import java.util.Set;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.PickResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.testfx.robot.Motion;

/// The mouse in the picture itself: on links, across them, on + and on cards.
@Tag("long")
class GestureTest {
  private static final Link LINK = new Link("n1", "n2");
  private static final Link NEXT = new Link("n2", "n3");

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void aClickOnALinkClosesItsSocketsAndAnotherOpensThem() {
    lab.until(() -> lab.sockets(LINK) > 0);

    lab.click(lab.middle(LINK));

    lab.until(() -> lab.severed().equals(Set.of(LINK, LINK.reversed())));
    assertThat(lab.sockets(LINK)).isZero();

    lab.click(lab.middle(LINK));

    lab.until(() -> lab.severed().isEmpty() && lab.sockets(LINK) > 0);
  }

  @Test
  void aShiftClickCutsOnlyTheDirectionThatLeavesTheNearerNode() {
    lab.until(() -> lab.sockets(LINK) > 0);
    var nearFirst = lab.middle(LINK).interpolate(lab.center("n1"), 0.1);

    shiftClick(nearFirst);

    lab.until(() -> lab.severed().equals(Set.of(LINK)));
    shiftClick(nearFirst);
    lab.until(() -> lab.severed().isEmpty());
  }

  @Test
  void theKnifeCutsWhatItCrossesAndOneBackTakesThatBack() {
    lab.run(() -> lab.viewModel().choice().shape().setTopology(Topology.RING));
    lab.untilSnapshot(now -> now.links().size() == 10);
    var one = lab.middle(LINK);
    var other = lab.middle(NEXT);

    lab.drag(one.interpolate(other, -0.2), one.interpolate(other, 1.2));

    lab.until(() -> lab.severed().equals(Set.of(LINK, LINK.reversed(), NEXT, NEXT.reversed())));
    lab.click("#stepBack");
    lab.until(() -> lab.severed().isEmpty());
    assertThat(lab.onFx(() -> lab.now().links())).as("still a ring").hasSize(10);
  }

  @Test
  void plusHeldDownArmsAndWhatIsFiredTogetherIsConcurrent() {
    lab.hold("#plus-n2", () -> lab.text("#badge-n2").equals(GRAPH.text("armed", "+1")));
    lab.hold("#plus-n4", () -> lab.text("#badge-n4").equals(GRAPH.text("armed", "+1")));
    assertThat(lab.values()).isEqualTo(Collections.nCopies(5, 0L));

    lab.click("#fire");

    lab.until(() -> lab.shownValues().equals(Collections.nCopies(5, "2")));
    assertThat(lab.text("#detail"))
        .startsWith(LAB.text("story.count", EVENT.text("list.and", "n2", "n4"), 2));
  }

  @Test
  void theMenuOfACardCrashesItsNodeAndRestartsIt() {
    lab.run(() -> lab.node("#plus-n1").requestFocus());
    lab.robot().type(KeyCode.CONTEXT_MENU);
    lab.robot().clickOn(GRAPH.text("menu.crash", "n1"));
    lab.until(() -> lifecycle("n1") == Lifecycle.CRASHED);

    openMenu("n1");
    // The caption has a button with the same text.
    var restart = GRAPH.text("menu.restart", "n1");
    lab.until(() -> LabOnScreen.item(restart).isPresent());
    lab.robot().clickOn(lab.onFx(() -> LabOnScreen.item(restart).orElseThrow()));
    lab.until(() -> lifecycle("n1") == Lifecycle.RUNNING);
  }

  @Test
  void anOpenMenuStopsWarningOfALossOnceOthersHaveHeard() {
    lab.run(() -> lab.viewModel().links().isolate("n1"));
    lab.until(() -> lab.severed().size() == 8);
    lab.click("#plus-n1");
    lab.until(() -> lab.shownValues().contains("1"));
    openMenu("n1");
    lab.robot().clickOn(GRAPH.text("menu.remove", "n1") + "…");
    lab.until(() -> LabOnScreen.item(GRAPH.text("menu.remove.anyway")).isPresent());

    lab.run(() -> lab.viewModel().links().healAll());

    lab.until(() -> LabOnScreen.item(GRAPH.text("menu.heard", "n1")).isPresent());
    lab.robot().clickOn(GRAPH.text("menu.remove", "n1"), Motion.HORIZONTAL_FIRST);
    lab.until(() -> lab.now().node("n1").isEmpty());
  }

  private Lifecycle lifecycle(String node) {
    return lab.now().node(node).orElseThrow().lifecycle();
  }

  /// The headless robot's mouse knows no keys, so the events are made here.
  private void shiftClick(Point2D onScreen) {
    lab.run(() -> {
      var graph = lab.node("#graph");
      Event.fireEvent(graph, withShift(MouseEvent.MOUSE_PRESSED, graph, onScreen));
      Event.fireEvent(graph, withShift(MouseEvent.MOUSE_RELEASED, graph, onScreen));
    });
  }

  private static MouseEvent withShift(EventType<MouseEvent> type, Node graph, Point2D onScreen) {
    var at = graph.localToScene(graph.screenToLocal(onScreen));
    return new MouseEvent(
        type,
        at.getX(),
        at.getY(),
        onScreen.getX(),
        onScreen.getY(),
        MouseButton.PRIMARY,
        1,
        true,
        false,
        false,
        false,
        true,
        false,
        false,
        false,
        false,
        true,
        new PickResult(graph, at.getX(), at.getY()));
  }

  /// What asks for a menu differs between platforms, and the headless one has nothing that does.
  private void openMenu(String node) {
    var at = lab.center(node);
    lab.run(() ->
        Event.fireEvent(
            lab.node("#node-" + node),
            new ContextMenuEvent(
                ContextMenuEvent.CONTEXT_MENU_REQUESTED, 0, 0, at.getX(), at.getY(), false, null)));
  }
}
