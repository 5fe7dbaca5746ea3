package hearsay.ui.graph;

import static hearsay.base.text.Wording.GRAPH;
import static hearsay.ui.OnFx.onFx;
import static hearsay.ui.OnFx.until;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Topology;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.StageView;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import javafx.animation.AnimationTimer;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;
import org.testfx.util.WaitForAsyncUtils;

/// The Inside stage over a cluster with a real embedded discovery server.
@ExtendWith(ApplicationExtension.class)
@Tag("long")
class ArchitectureOnScreenTest {
  private static final String FOREIGN = "127.0.0.1:9001";

  private final FxRobot robot = new FxRobot();
  private LabViewModel model;
  private AnimationTimer clock;

  @Start
  void open(Stage stage) throws IOException {
    var settings =
        new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1)
            .withDiscovery(new DiscoveryChoice.Embedded(0));
    model = new LabViewModel(Cluster.start(settings), LabSettings.DEFAULT);
    model.appearance().levelProperty().set(DetailLevel.EXPLORE);
    var scene = new Scene(new GraphView(model), 1000, 700);
    var sheet = getClass().getResource("/hearsay/assets/styles/hearsay.css");
    scene.getStylesheets().add(Objects.requireNonNull(sheet).toExternalForm());
    scene.getStylesheets().add(sheet.toExternalForm().replace("hearsay.css", "cards.css"));
    stage.setScene(scene);
    stage.setX(0);
    stage.setY(0);
    stage.show();
    clock =
        new AnimationTimer() {
          @Override
          public void handle(long nowNanos) {
            model.pulse(nowNanos);
          }
        };
    clock.start();
  }

  @AfterEach
  void close() {
    onFx(() -> {
      clock.stop();
      model.close();
      return true;
    });
  }

  @Test
  void serverIsDrawnOnlyInTheArchitectureView() {
    assertThat(isShown("#discovery-server")).isFalse();

    showArchitecture();
    untilServerSays(GRAPH.text("server.running"));
    untilServerSays(GRAPH.text("server.registered", "3"));

    onFx(() -> {
      model.appearance().stageProperty().set(StageView.GRAPH);
      return true;
    });
    until(() -> !isShown("#discovery-server"));
  }

  @Test
  void clickStopsTheServerAndAnotherStartsItAndHeartbeatsFillIt() {
    showArchitecture();
    untilServerSays(GRAPH.text("server.registered", "3"));

    click();
    untilServerSays(GRAPH.text("server.stopped"));
    untilServerSays(GRAPH.text("server.registered", "0"));

    click();
    untilServerSays(GRAPH.text("server.running"));
    untilServerSays(GRAPH.text("server.registered", "3"));
  }

  @Test
  void theButtonSaysWhatAClickWillDo() {
    showArchitecture();
    untilText("#discovery-server", GRAPH.text("server.stop"));

    click();

    untilText("#discovery-server", GRAPH.text("server.start"));
  }

  @Test
  void serverIsReachedByArrowAndPressedByEnter() {
    showArchitecture();
    onFx(() -> {
      robot.lookup("#plus-n1").query().requestFocus();
      return true;
    });

    robot.type(KeyCode.UP);
    until(() -> robot.lookup("#discovery-server").query().isFocused());
    robot.type(KeyCode.ENTER);

    untilServerSays(GRAPH.text("server.stopped"));
  }

  @Test
  void foreignNodeHasAFaceWithoutButtons() {
    model
        .cluster()
        .journal()
        .append(
            new JournalEvent.NodeStarted(
                FOREIGN,
                new PeerAddress("127.0.0.1", 9001),
                new ActorId(FOREIGN, 0),
                PnCounter.empty(),
                true));

    until(() -> isShown("#happening-" + FOREIGN));
    untilText("#happening-" + FOREIGN, GRAPH.text("silent"));
    untilText("#name-" + FOREIGN, FOREIGN);
    assertThat(isShown("#plus-" + FOREIGN)).isFalse();
    assertThat(isShown("#minus-" + FOREIGN)).isFalse();
    assertThat(isShown("#plus-n1")).isTrue();
    assertThat(isShown("#entries-" + FOREIGN)).isFalse();
    assertThat(isShown("#entries-n1")).isTrue();
  }

  @Test
  void crashedNodeSaysWhatItWillComeBackWithAndCanBeRestarted() {
    onFx(() -> {
      model.nodes().crash("n2");
      return true;
    });

    untilText("#disk-n2", GRAPH.text("disk.none"));
    assertThat(isShown("#restart-n2")).isTrue();
    assertThat(isShown("#plus-n2")).isFalse();
  }

  private void showArchitecture() {
    onFx(() -> {
      model.appearance().stageProperty().set(StageView.INSIDE);
      return true;
    });
    until(() -> isShown("#discovery-server"));
    WaitForAsyncUtils.waitForFxEvents();
  }

  private void click() {
    until(() -> model.gate().progressProperty().get().isEmpty());
    robot.clickOn("#discovery-server");
    // On the headless platform a control stays pressed until another mouse button was.
    robot.clickOn(MouseButton.FORWARD).moveBy(1, 0);
  }

  /// Ids of foreign nodes hold dots and colons, which a selector would take for its own.
  private boolean isShown(String id) {
    return labelOrNode(id).isPresent();
  }

  private Optional<Node> labelOrNode(String id) {
    return robot
        .lookup((Node node) -> id.substring(1).equals(node.getId()))
        .tryQuery()
        .filter(ArchitectureOnScreenTest::isVisible);
  }

  private static boolean isVisible(Node node) {
    return node.isVisible() && (node.getParent() == null || isVisible(node.getParent()));
  }

  private void untilServerSays(String text) {
    until(() ->
        labelOrNode("#discovery-list")
            .filter(node -> node.getAccessibleText().contains(text))
            .isPresent());
  }

  private void untilText(String id, String text) {
    until(() ->
        labelOrNode(id)
            .filter(node -> node instanceof Labeled label && label.getText().equals(text))
            .isPresent());
  }
}
