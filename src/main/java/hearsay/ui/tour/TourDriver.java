package hearsay.ui.tour;

import hearsay.cluster.Cluster;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.export.picture.FxThread;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.PaceScale;
import hearsay.ui.model.pulse.PulseRate;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.shell.LabWindow;
import java.math.BigInteger;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;

/// The helper that all tour chapters use to wait for conditions and to report their steps.
final class TourDriver {
  /// A message delay twice as long as the one used in lectures. The long delay gives even a busy
  /// machine time to take screenshots of messages in flight.
  private static final long SLOW_NANOS = 2 * PaceScale.LECTURE_NANOS;

  private final LabWindow window;
  private final Screenshots screenshots;
  private final Consumer<String> out;
  private final TourRobot robot;
  private boolean isAllAsExpected = true;

  TourDriver(LabWindow window, Screenshots screenshots, Consumer<String> out) {
    this.window = window;
    this.screenshots = screenshots;
    this.out = out;
    robot = new TourRobot(window);
  }

  TourRobot robot() {
    return robot;
  }

  boolean isAllAsExpected() {
    return isAllAsExpected;
  }

  /// Waits for a condition and takes a screenshot. Reports whether the condition still held when
  /// the screenshot was taken.
  void checkAndCapture(String picture, String done, Predicate<ClusterSnapshot> expected) {
    until(done, expected);
    var step =
        screenshots.take(
            picture,
            () -> {
              var seen = viewModel().snapshotProperty().get();
              var verdict = viewModel().verdict().verdictProperty().get().text();
              return new Step(
                  done, values(seen), verdict, expected.test(seen), Screenshots.file(picture));
            });
    isAllAsExpected &= step.isAsExpected();
    out.accept(step.line());
  }

  void capture(String picture) {
    screenshots.take(picture);
  }

  void film(String picture, Duration step) {
    screenshots.film(picture, step);
  }

  void captureThemes(String picture) {
    robot.type(KeyCode.SPACE);
    captureDark(picture);
    robot.type(KeyCode.P);
    screenshots.take(picture + "-projector");
    robot.type(KeyCode.P);
    robot.type(KeyCode.SPACE);
  }

  /// Takes a screenshot in the dark theme without pausing the cluster.
  void captureDark(String picture) {
    captureDark(picture, FxThread.get(() -> window.stage().getScene()));
  }

  /// Takes screenshots of a secondary window in the light and dark themes.
  void capture(String picture, Scene scene) {
    screenshots.take(picture, scene);
    captureDark(picture, scene);
  }

  private void captureDark(String picture, Scene scene) {
    var dark = viewModel().appearance().darkProperty();
    FxThread.run(() -> dark.set(true));
    screenshots.take(picture + "-dark", scene);
    FxThread.run(() -> dark.set(false));
  }

  /// Shows the moment at which an update of this run was applied. The first has the number 1.
  void showUpdate(int number) {
    FxThread.run(() -> {
      var timeline = viewModel().timeline();
      timeline.seekTo(
          timeline.journal().read(0, Integer.MAX_VALUE).stream()
              .filter(entry -> entry.event() instanceof JournalEvent.OperationsApplied)
              .toList()
              .get(number - 1));
    });
  }

  boolean isLive() {
    return viewModel().timeline().isLive();
  }

  SelectionState.Highlight highlight() {
    return viewModel().selection().highlightProperty().get();
  }

  long acknowledged() {
    return FxThread.get(
        () -> viewModel().snapshotProperty().get().operations().value().longValueExact());
  }

  void until(String what, Predicate<ClusterSnapshot> expected) {
    FxThread.until(
        () -> what + "; current status: " + viewModel().verdict().verdictProperty().get().text(),
        () -> !viewModel().isBusy() && expected.test(viewModel().snapshotProperty().get()));
  }

  /// Waits until all links are connected and their opening animation has finished.
  void untilOpen() {
    until(
        "all links are open",
        now -> now.links().values().stream().allMatch(link -> link.openSockets() > 0));
    var openNanos = FxThread.get(() -> viewModel().cluster().clock().nowNanos());
    until("the links are drawn", now -> now.atNanos() - openNanos >= PaceScale.LECTURE_NANOS);
  }

  /// Queues an update with a long press, because the headless platform does not support Ctrl-click.
  void queueUpdate(String node, int amount) {
    robot.hold(
        (amount > 0 ? "plus-" : "minus-") + node,
        () -> Operation.of(amount).equals(viewModel().operations().armed().get(node)));
  }

  /// Clicks a control, and runs `then` while an update stands still halfway along its link. The
  /// clock stops itself there, because a busy machine may draw no frame during the whole flight.
  void clickAndHoldHalfway(String control, Runnable then) {
    var cluster = FxThread.get(() -> viewModel().cluster());
    var heldAt = new CompletableFuture<Long>();
    holdHalfway(cluster, cluster.nowNanos(), heldAt);
    robot().click(control);
    until(
        "an update is in flight after " + control,
        now -> heldAt.isDone() && now.position() >= heldAt.join());
    then.run();
    cluster.clock().unfreeze();
  }

  void untilLabelsFaded() {
    FxThread.until(
        () -> "the message labels have faded",
        () ->
            window.stage().getScene().getRoot().lookupAll(".words").stream()
                .noneMatch(Node::isVisible));
  }

  void untilFaded() {
    FxThread.until(
        () -> "the animation has finished",
        () -> viewModel().pauseMillis(System.nanoTime() - PulseRate.FADE_NANOS) > 0);
  }

  /// Waits for the caption to disappear. A visible caption would keep its old text after a change
  /// of language.
  void untilUncaptioned() {
    FxThread.until(
        () -> "the caption has disappeared",
        () -> !viewModel().captions().currentProperty().get().isShown());
  }

  /// Removes a caption that would distract from the next pictures.
  void clearCaption() {
    FxThread.run(() -> viewModel().captions().clear());
  }

  void showDetails(boolean isWanted) {
    var level = FxThread.get(viewModel().appearance().levelProperty()::get);
    if ((level == DetailLevel.EXPLORE) != isWanted) {
      robot().type(KeyCode.E);
    }
  }

  void showStage(StageView view) {
    FxThread.run(() -> viewModel().appearance().stageProperty().set(view));
  }

  void startOver() {
    FxThread.run(() -> viewModel().choice().startOver());
    until("the cluster has started over", now -> isConverged(now, 0));
    clearCaption();
  }

  void useShortDelay() {
    robot.slide("pace", PaceScale.position(PaceScale.LIVELY_NANOS));
  }

  /// Sets a long message delay by clicking the slider's track. A short delay is set first, to move
  /// the slider's thumb away from the point that will be clicked.
  void useLongDelay() {
    useShortDelay();
    robot.slide("pace", PaceScale.position(SLOW_NANOS));
  }

  String leftmost() {
    return FxThread.get(() -> viewModel().partitions().leftToRight().getFirst());
  }

  String secondFromLeft() {
    return FxThread.get(() -> viewModel().partitions().leftToRight().get(1));
  }

  String rightmost() {
    return FxThread.get(() -> viewModel().partitions().leftToRight().getLast());
  }

  boolean isRule(Rule rule) {
    return FxThread.get(() -> runs(viewModel().snapshotProperty().get(), rule));
  }

  static boolean runs(ClusterSnapshot snapshot, Rule rule) {
    return snapshot.rule().equals(rule);
  }

  boolean severedLinksHaveNoSocket() {
    return viewModel().snapshotProperty().get().links().values().stream()
        .filter(link -> link.faults().isSevered())
        .allMatch(link -> viewModel().cluster().openSockets(link.link()) == 0);
  }

  int socketsOf(String node) {
    return viewModel().snapshotProperty().get().links().keySet().stream()
        .filter(link -> link.from().equals(node) || link.to().equals(node))
        .mapToInt(viewModel().cluster()::openSockets)
        .sum();
  }

  static boolean isConverged(ClusterSnapshot snapshot, long value) {
    return Verdict.of(snapshot) instanceof Verdict.Converged converged
        && converged.value().equals(BigInteger.valueOf(value));
  }

  /// Returns a node's counter value, or -1 if the node does not exist.
  static long value(ClusterSnapshot snapshot, String node) {
    return snapshot
        .node(node)
        .map(at -> at.state().asCounter().value().longValueExact())
        .orElse(-1L);
  }

  static boolean isSameVersion(ClusterSnapshot snapshot) {
    return snapshot.nodes().values().stream().map(node -> node.state().version()).distinct().count()
        == 1;
  }

  private static void holdHalfway(Cluster cluster, long nanos, CompletableFuture<Long> heldAt) {
    var now = cluster.journal().latest();
    if (now.flights().values().stream()
        .anyMatch(it ->
            now.wouldChangeReceiver(it) && nanos - it.sentAtNanos() >= it.dueNanos() - nanos)) {
      cluster.clock().freeze();
      heldAt.complete(now.position());
    } else {
      long nextNanos = nanos + TimeUnit.MILLISECONDS.toNanos(1);
      var _ = cluster.clock().at(nextNanos, () -> holdHalfway(cluster, nextNanos, heldAt));
    }
  }

  private LabViewModel viewModel() {
    return window.viewModel();
  }

  private static String values(ClusterSnapshot snapshot) {
    return snapshot.inOrder(_ -> true).stream()
        .map(node -> node.state().asCounter().value().toString())
        .collect(Collectors.joining(" "));
  }

  /// One row of the tour's report: an action, the observed state and the screenshot's file name.
  record Step(String done, String values, String verdict, boolean isAsExpected, String picture) {
    static final String HEAD =
        "%-30s %-44s %-20s %-54s %s".formatted("screenshot", "action", "values", "status", "check");

    String line() {
      return "%-30s %-44s %-20s %-54s %s"
          .formatted(picture, done, values, verdict, isAsExpected ? "ok" : "NOT AS EXPECTED");
    }
  }
}
