package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.verdict.Settling;
import hearsay.ui.OnFx;
import hearsay.ui.control.Visibility;
import hearsay.ui.draw.ShapedText;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.TypedStory;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.shell.presenter.Desktop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Control;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.text.Text;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.testfx.api.FxToolkit;

/// The window on a projector of 1024×768, driven by a clicker. Its nodes run in virtual time on the
/// JavaFX thread, to which the methods are confined.
final class LectureHall implements BeforeEachCallback, AfterEachCallback {
  private static final int MAX_FRAMES = 5_000;
  private static final Duration FRAME = Duration.ofMillis(250);

  private final LabOnScreen lab = new LabOnScreen(LectureHall::start, DetailLevel.LECTURE);
  private final List<String> spoken = new ArrayList<>();
  private long nowNanos;

  LectureHall() {}

  LectureHall(Desktop desktop) {
    lab.on(() -> desktop);
  }

  private static LabViewModel start() throws Exception {
    FxToolkit.registerPrimaryStage();
    var settings = new ClusterSettings(5, Rule.PN, Topology.MESH, FRAME.toNanos(), 1);
    return OnFx.onFx(() ->
        new LabViewModel(Cluster.start(settings.withHost(new MemoryHost())), LabSettings.DEFAULT));
  }

  @Override
  public void beforeEach(ExtensionContext test) throws Exception {
    lab.beforeEach(test);
    lab.run(() -> {
      lab.stage().setWidth(1024);
      lab.stage().setHeight(768);
      model().appearance().projectorProperty().set(true);
      model().appearance().reducedMotionProperty().set(true);
      SpokenFeedback.install(lab.window(), spoken::add);
    });
    lab.until(() ->
        root().getLayoutBounds().getWidth() == 1024 && root().getLayoutBounds().getHeight() == 768);
  }

  @Override
  public void afterEach(ExtensionContext test) {
    lab.afterEach(test);
  }

  /// Runs a task on the JavaFX thread. Call it from the test's thread.
  void run(Runnable task) {
    lab.run(task);
  }

  LabViewModel model() {
    return lab.viewModel();
  }

  Parent root() {
    return lab.stage().getScene().getRoot();
  }

  void open(String story) {
    assertThat(TypedStory.open(model(), story)).isEmpty();
    settle();
  }

  void press(KeyCode key) {
    press(key, () -> {});
  }

  /// Presses a key, and runs `check` after each frame until all its consequences are shown.
  void press(KeyCode key, Runnable check) {
    spoken.clear();
    for (var type : List.of(KeyEvent.KEY_PRESSED, KeyEvent.KEY_RELEASED)) {
      // JavaFX takes the focus from a removed node only in its next pulse.
      var focused = lab.stage().getScene().getFocusOwner();
      var target = focused == null || focused.getScene() == null ? root() : focused;
      target.fireEvent(new KeyEvent(type, "", "", key, false, false, false, false));
    }
    settle(check);
  }

  void settle() {
    settle(() -> {});
  }

  private void settle(Runnable check) {
    int frames = 0;
    do {
      assertThat(frames++).isLessThan(MAX_FRAMES);
      model().cluster().settings().host().scheduler().sleep(FRAME);
      nowNanos = Math.max(System.nanoTime(), nowNanos + FRAME.toNanos());
      model().pulse(nowNanos);
      check.run();
    } while (model().isBusy()
        || model().timeline().isPlayingStep()
        || (model().timeline().isLive() && !Settling.isSettled(lab.now())));
    layOut();
    layOut(); // the first pass may choose other font sizes
  }

  private void layOut() {
    root().applyCss();
    root().layout();
  }

  /// The text in the message bar's place; empty while the status is shown.
  String words() {
    var text = (ShapedText) root().lookup("#storyWords");
    return Visibility.isShowing(text) ? text.text().replace("\n", "") : "";
  }

  Bounds bounds(String selector) {
    var node = root().lookup(selector);
    return node.localToScene(node.getLayoutBounds());
  }

  /// What has been said since the latest press.
  String speech() {
    return String.join("\n", spoken);
  }

  /// All visible and accessible text, including tooltips, and the [#speech].
  String allText() {
    layOut();
    return texts(root())
        .collect(Collectors.joining("\n", "", "\n" + speech()))
        .replace('\u00a0', ' ');
  }

  private static Stream<String> texts(Node node) {
    if (!node.isVisible()) {
      return Stream.empty();
    }
    var own =
        Stream.of(
                node instanceof Text text ? text.getText() : "",
                node.getAccessibleText(),
                node.getAccessibleHelp(),
                node instanceof Control control && control.getTooltip() != null
                    ? control.getTooltip().getText()
                    : "")
            .filter(it -> it != null && !it.isEmpty());
    return node instanceof Parent parent
        ? Stream.concat(own, parent.getChildrenUnmodifiable().stream().flatMap(LectureHall::texts))
        : own;
  }
}
