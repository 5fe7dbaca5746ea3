package hearsay.ui.shell;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.BUGS;
import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.SHELL;
import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.DiscoverySnapshot;
import hearsay.journal.snapshot.NodeSnapshot.Lifecycle;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.shell.action.ActionSearch;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.testfx.robot.Motion;

/// The switches of those who explore: the log, amnesia, the architecture, with the mouse.
@Tag("long")
class ExploreTest {

  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          new ClusterSettings(5, Rule.PN, Topology.MESH, 0, 1)
              .withDiscovery(new DiscoveryChoice.Embedded(0)),
          DetailLevel.EXPLORE);

  @Test
  void theLogIsSwitchedOnByStartingOverAndANodeComesBackWithIt() {
    keepLogs();
    lab.click("#plus-n2");
    lab.until(() -> lab.text("#value-n2").equals("1"));

    lab.run(() -> lab.viewModel().nodes().crash("n2"));
    lab.until(() -> lab.text("#captionAction").equals(LAB.text("restart", "n2")));
    lab.click("#captionAction");

    lab.untilSnapshot(now -> now.node("n2").orElseThrow().lifecycle() == Lifecycle.RUNNING);
    lab.until(() -> lab.text("#value-n2").equals("1"));
  }

  @Test
  void aUserSwitchesAmnesiaOnAndTheBarWarnsUntilItIsMended() {
    explore();
    assertThat(lab.isShown("#rule .broken-icon")).isFalse();

    search(SHELL.text("amnesia"));
    lab.until(() -> lab.isShown("#rule .broken-icon"));

    lab.run(() -> lab.viewModel().appearance().levelProperty().set(DetailLevel.LECTURE));
    lab.until(() -> lab.isInside("#rule .broken-icon"));
    lab.choose("#rule", SHELL.text("mistake.mend"));
    lab.until(() -> !lab.isShown("#rule .broken-icon"));
    assertThat(lab.now().environment().isAmnesiac()).isFalse();
  }

  @Test
  void aUserBreaksALawAndEverythingSaysSo() {
    explore();

    search(SHELL.text("rule.inject") + " " + BUGS.text("sums.name"));
    lab.untilSnapshot(now -> now.environment().bug() == InjectedBug.SUMS);
    lab.until(() -> lab.isShown("#rule .broken-icon"));
    assertThat(lab.onFx(() -> lab.stage().getTitle())).endsWith(BUGS.text("sums.name"));
    assertThat(lab.text("#rule")).isEqualTo(BUGS.text("sums.name"));
    assertThat(lab.onFx(() -> lab.viewModel().verdict().verdictProperty().get().spoken()))
        .containsPattern(LAB.pattern("verdict.broken", ANY));
  }

  @Test
  void whereALogIsKeptAmnesiaSaysWhyItCantBe() {
    keepLogs();
    explore();

    lab.until(() ->
        new ActionSearch(lab.window().actions())
            .find(SHELL.text("amnesia") + " (" + LAB.text("amnesia.log") + ")").stream()
                .anyMatch(result -> !result.action().isEnabled()));
  }

  @Test
  void aWarningIsNeverFoldedAway() {
    lab.run(() -> lab.viewModel().amnesia().toggle());

    for (var level : DetailLevel.values()) {
      for (var isProjector : List.of(true, false)) {
        lab.run(() -> {
          lab.viewModel().appearance().levelProperty().set(level);
          lab.viewModel().appearance().projectorProperty().set(isProjector);
          lab.stage().setWidth(LabSettings.MIN_WIDTH);
          lab.stage().setHeight(LabSettings.MIN_HEIGHT);
        });

        lab.showControls();
        lab.until(() -> lab.isInside("#rule .broken-icon") && lab.isInside("#startOver"));
        assertThat(lab.onFx(this::barOverflow)).as(level + ", " + isProjector).isEmpty();
      }
    }
  }

  @Test
  void theArchitectureIsShownAndItsServerStoppedAndStartedByClicks() {
    lab.choose("#menu-view", SHELL.text("stage.inside"));
    lab.until(() -> lab.isShown("#discovery-server"));
    lab.until(() -> registered() == 5);

    lab.click("#discovery-server");
    lab.until(() -> !isServerRunning());
    lab.click("#plus-n1");
    lab.until(() -> lab.shownValues().equals(List.of("1", "1", "1", "1", "1")));

    lab.click("#discovery-server");
    lab.until(() -> isServerRunning() && registered() == 5);
    lab.robot().type(KeyCode.A);
    lab.until(() -> !lab.isShown("#discovery-server"));
  }

  private void keepLogs() {
    lab.choose("#menu-cluster", SHELL.text("log.with"));
    lab.untilSnapshot(now -> now.environment().isLogged() && now.nodes().size() == 5);
    lab.until(() -> lab.viewModel().setupProperty().get().isLogged());
  }

  private void search(String query) {
    lab.run(() -> new ActionSearch(lab.window().actions()).find(query).getFirst().action().run());
  }

  private void explore() {
    lab.run(() -> lab.viewModel().appearance().levelProperty().set(DetailLevel.EXPLORE));
  }

  /// What of the bar lies beyond the window.
  private List<String> barOverflow() {
    var bar = (HBox) lab.node("#bar");
    return bar.getChildren().stream()
        .filter(Node::isManaged)
        .filter(child -> child.getBoundsInParent().getMaxX() > bar.getWidth())
        .map(Node::getId)
        .toList();
  }

  private boolean isServerRunning() {
    var discovery = lab.now().environment().discovery();
    return discovery != null && discovery.isRunning();
  }

  private long registered() {
    var discovery = lab.now().environment().discovery();
    return discovery == null
        ? 0
        : discovery.contacts().values().stream()
            .filter(DiscoverySnapshot.Contact::isRegistered)
            .count();
  }

  @Test
  void aMenuInWhichNothingNewIsChosenLeavesTheFocusToTheGraph() {
    var same = SHELL.text("rule.pn", LAB.text("rule.pn"));
    lab.robot().clickOn("#rule");
    lab.until(() -> LabOnScreen.item(same).isPresent());
    // Not by choose(), whose last press would focus the control beneath the item.
    lab.robot()
        .clickOn(lab.onFx(() -> LabOnScreen.item(same).orElseThrow()), Motion.VERTICAL_FIRST);

    lab.until(() -> lab.node("#graph").isFocused());
  }

  @Test
  void theTimelinesMenuIsAboutTheMomentUnderTheMouse() {
    lab.click("#plus-n1");
    lab.untilWords(VERDICT.text("converged", 1));
    lab.until(() -> lab.isShown("#scrubber"));

    lab.run(() -> {
      var scrubber = lab.node("#scrubber");
      var at = scrubber.localToScene(20, 10);
      scrubber.fireEvent(
          new ContextMenuEvent(
              ContextMenuEvent.CONTEXT_MENU_REQUESTED,
              at.getX(),
              at.getY(),
              300, // on the screen: the headless platform fails to paint a menu at its edge
              300,
              false,
              null));
    });

    lab.until(() -> LabOnScreen.item(SHELL.text("file.link")).isPresent());
    lab.until(() -> !lab.viewModel().timeline().isLive());
  }
}
