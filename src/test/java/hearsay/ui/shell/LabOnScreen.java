package hearsay.ui.shell;

import static org.awaitility.Awaitility.await;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.ShapedText;
import hearsay.ui.graph.GraphView;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.CurrentLanguage;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.shell.presenter.Desktop;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.stage.PopupWindow;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.testfx.api.FxRobot;
import org.testfx.api.FxToolkit;
import org.testfx.robot.Motion;
import org.testfx.service.query.NodeQuery;
import org.testfx.util.WaitForAsyncUtils;

/// The real window over five real nodes, anew for each test, and how a test works with it: a mouse,
/// a keyboard and patience. For the test's thread.
public final class LabOnScreen implements BeforeEachCallback, AfterEachCallback {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  /// So many looks in a row find a card that does not move at the same place.
  private static final int STILL = 3;

  static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

  private final Callable<LabViewModel> start;
  private final DetailLevel level;
  private final FxRobot robot = new FxRobot();
  private LabWindow window;
  private Supplier<Desktop> desktop = Desktop::none;

  /// Whether the task that runs on the JavaFX thread has laid out the window yet.
  private boolean isLaidOut;

  /// In a lecture, in real time.
  public LabOnScreen() {
    this(new ClusterSettings(5, Rule.PN, Topology.MESH, 0, 1), DetailLevel.LECTURE);
  }

  /// @param settings of five nodes
  public LabOnScreen(ClusterSettings settings, DetailLevel level) {
    this(() -> new LabViewModel(Cluster.start(settings), LabSettings.DEFAULT), level);
  }

  /// @param start makes what the window shows
  LabOnScreen(Callable<LabViewModel> start, DetailLevel level) {
    this.start = start;
    this.level = level;
  }

  /// Gives the window screens to fill. Without them, it presents at its own size.
  public LabOnScreen on(Supplier<Desktop> screens) {
    desktop = screens;
    return this;
  }

  @Override
  public void beforeEach(ExtensionContext test) throws Exception {
    var model = start.call();
    FxToolkit.registerPrimaryStage();
    // A stage that others had keeps their place and size, which may reach beyond the screen.
    FxToolkit.registerStage(() -> {
      var stage = new Stage();
      stage.setX(0);
      stage.setY(0);
      window = new LabWindow(stage, model, desktop.get());
      window.show(1000, 800);
      viewModel().appearance().levelProperty().set(level);
      return stage;
    });
  }

  @Override
  public void afterEach(ExtensionContext test) {
    run(() -> {
      window.close();
      // The headless platform neither closes a dialog with its owner nor takes its focus away,
      // so the robot would write a later test's text into it.
      List.copyOf(Window.getWindows()).forEach(Window::hide);
      viewModel().close();
      CurrentLanguage.set(Locale.ENGLISH); // whatever the test spoke
    });
    robot.robotContext().getMouseRobot().releaseNoWait();
    robot.robotContext().getKeyboardRobot().release();
  }

  /// Calls up the controls that *Present* hides.
  public void showControls() {
    run(() -> viewModel().appearance().controlsShownProperty().set(true));
  }

  void openToAll() {
    run(window::enterKioskMode);
  }

  public LabWindow window() {
    return window;
  }

  public LabViewModel viewModel() {
    return window.viewModel();
  }

  public Stage stage() {
    return window.stage();
  }

  /// Makes the window as large as the screen.
  void fillScreen() {
    run(() -> {
      stage().setWidth(Screen.getPrimary().getBounds().getWidth());
      stage().setHeight(Screen.getPrimary().getBounds().getHeight());
    });
  }

  public FxRobot robot() {
    return robot;
  }

  public ClusterSnapshot now() {
    return viewModel().snapshotProperty().get();
  }

  /// Clicks a control once it can be clicked.
  public void click(String id) {
    until(() -> isShown(id) && !node(id).isDisabled() && areCardsAtRest());
    WaitForAsyncUtils.waitForFxEvents();
    // The robot aims once, and a busy machine may not have put the control in its place yet.
    run(this::layOut);
    robot.clickOn(id);
    letGo();
  }

  /// The robot would miss a card that is sliding to or from an island.
  private boolean areCardsAtRest() {
    return stage().getScene().getRoot().lookupAll(".graph").stream()
        .noneMatch(it -> it instanceof GraphView graph && isVisible(it) && graph.areCardsMoving());
  }

  /// Takes a step, which gives the cluster something to lose.
  public void increment() {
    run(() -> viewModel().operations().operate("n1", 1));
    untilSnapshot(now -> !now.operations().acknowledged().isEmpty());
  }

  /// Opens a menu of the bar and clicks the items with these texts, in order.
  void choose(String menuId, String... texts) {
    until(() -> isShown(menuId) && !node(menuId).isDisabled() && areCardsAtRest());
    robot.moveTo(menuId).press(MouseButton.PRIMARY).release(MouseButton.PRIMARY);
    for (var text : texts) {
      until(() -> item(text).isPresent());
      WaitForAsyncUtils.waitForFxEvents();
      // Crossing another menu or item on the way would open it.
      var motion = text.equals(texts[0]) ? Motion.VERTICAL_FIRST : Motion.HORIZONTAL_FIRST;
      robot.clickOn(onFx(() -> item(text).orElseThrow()), motion);
    }
    letGo();
  }

  /// Of a menu that is open.
  static Optional<Node> item(String text) {
    return Window.getWindows().stream()
        .filter(PopupWindow.class::isInstance)
        .flatMap(popup -> popup.getScene().getRoot().lookupAll(".menu-item .label").stream())
        .filter(node -> node instanceof Labeled label && label.getText().equals(text))
        .findFirst();
  }

  /// Presses keys together in the notes window, which must be open.
  void pushInNotes(KeyCode... keys) {
    var notes = onFx(LabOnScreen::notes).orElseThrow();
    run(notes::requestFocus);
    until(notes::isFocused);
    robot.targetWindow(notes).push(keys);
  }

  void showNotes() {
    run(() -> ((Button) notes().orElseThrow().getScene().lookup("#revealNotes")).fire());
  }

  static Optional<Window> notes() {
    return Window.getWindows().stream()
        .filter(window -> window.getScene().lookup("#teacherNotes") != null)
        .findFirst();
  }

  public void click(Point2D onScreen) {
    robot.clickOn(onScreen);
    letGo();
  }

  /// Presses a control and holds it down until that shows.
  void hold(String id, Callable<Boolean> shows) {
    robot.moveTo(id).press(MouseButton.PRIMARY);
    until(shows);
    robot.release(MouseButton.PRIMARY);
    letGo();
  }

  public void drag(Point2D from, Point2D to) {
    robot.drag(from).dropTo(to);
    letGo();
  }

  /// On the headless platform a control stays pressed until another mouse button was.
  private void letGo() {
    var mouse = robot.robotContext().getMouseRobot();
    mouse.pressNoWait(MouseButton.FORWARD);
    mouse.releaseNoWait(MouseButton.FORWARD);
    robot.moveBy(1, 0);
  }

  public Node node(String id) {
    return lookup(id).query();
  }

  /// A new control has no skin and no bounds until the next pulse, which a busy machine delays.
  private NodeQuery lookup(String id) {
    if (!Platform.isFxApplicationThread()) {
      return onFx(() -> lookup(id));
    }
    if (!isLaidOut) {
      layOut();
    }
    return robot.lookup(id);
  }

  private void layOut() {
    isLaidOut = true;
    var root = stage().getScene().getRoot();
    root.applyCss();
    root.layout();
  }

  /// What a label says; nothing while it is not there.
  public String text(String id) {
    return lookup(id)
        .tryQuery()
        .map(it -> it instanceof ShapedText text ? text.text() : ((Labeled) it).getText())
        .orElse("");
  }

  public boolean isShown(String id) {
    return lookup(id).tryQuery().filter(LabOnScreen::isVisible).isPresent();
  }

  /// What is not wanted yet may be no part of the scene at all.
  boolean isInside(String id) {
    if (!isShown(id)) {
      return false;
    }
    var node = node(id);
    var bounds = node.localToScene(node.getLayoutBounds());
    var scene = stage().getScene();
    return bounds.getMinX() >= 0
        && bounds.getMinY() >= 0
        && bounds.getMaxX() <= scene.getWidth()
        && bounds.getMaxY() <= scene.getHeight();
  }

  /// Whether neither of two parts of the window covers anything of the other.
  public boolean areApart(String one, String other) {
    var first = node(one).localToScene(node(one).getLayoutBounds());
    var second = node(other).localToScene(node(other).getLayoutBounds());
    return first.getMaxX() <= second.getMinX()
        || second.getMaxX() <= first.getMinX()
        || first.getMaxY() <= second.getMinY()
        || second.getMaxY() <= first.getMinY();
  }

  private static boolean isVisible(Node node) {
    return node.isVisible() && (node.getParent() == null || isVisible(node.getParent()));
  }

  /// The middle of a node's card, on the screen, once it stands still: panes and other levels push
  /// cards about.
  public Point2D center(String node) {
    var last = new AtomicReference<>(place(node));
    var stood = new AtomicInteger();
    await()
        .pollInterval(Duration.ofMillis(20))
        .until(() -> {
          var now = place(node);
          boolean stands = now.equals(last.getAndSet(now));
          return stood.updateAndGet(times -> stands ? times + 1 : 0) >= STILL;
        });
    return last.get();
  }

  private Point2D place(String node) {
    return onFx(() -> {
      var card = node("#node-" + node);
      var bounds = card.localToScreen(card.getLayoutBounds());
      return new Point2D(bounds.getCenterX(), bounds.getCenterY());
    });
  }

  /// The middle of a link as drawn, on the screen.
  public Point2D middle(Link link) {
    return center(link.from()).midpoint(center(link.to()));
  }

  /// What the cards of n1 to n5 say.
  public List<String> shownValues() {
    return NODES.stream().map(node -> text("#value-" + node)).toList();
  }

  /// What n1 to n5 hold.
  public List<Long> values() {
    return NODES.stream()
        .map(node ->
            now().node(node).map(at -> at.state().asCounter().value().longValueExact()).orElse(-1L))
        .toList();
  }

  /// The names of those that the node can hear and be heard by.
  Set<String> groupOf(String node) {
    return now().groups().stream()
        .map(Group::members)
        .filter(members -> members.contains(node))
        .findFirst()
        .orElseThrow();
  }

  public Set<Link> severed() {
    return now().links().values().stream()
        .filter(at -> at.faults().isSevered())
        .map(at -> at.link())
        .collect(Collectors.toUnmodifiableSet());
  }

  /// Sockets open for a link, both directions together.
  int sockets(Link link) {
    return Stream.of(link, link.reversed()).mapToInt(viewModel().cluster()::openSockets).sum();
  }

  void untilWords(String words) {
    until(() -> text("#words").equals(words));
  }

  void untilSnapshot(Predicate<ClusterSnapshot> expected) {
    until(() -> expected.test(now()));
  }

  public void until(Callable<Boolean> condition) {
    try {
      await().pollInterval(Duration.ofMillis(20)).until(() -> onFx(condition));
    } catch (ConditionTimeoutException never) {
      var said = onFx(() -> text("#words") + " " + viewModel().notices().shown());
      throw new AssertionError("it never came to that; the window says: " + said, never);
    }
  }

  public void run(Runnable task) {
    onFx(() -> {
      task.run();
      return true;
    });
  }

  public <T> T onFx(Callable<T> task) {
    if (Platform.isFxApplicationThread()) {
      throw new IllegalStateException("the test's thread waits");
    }
    return WaitForAsyncUtils.waitForAsyncFx(
        LIMIT.toMillis(),
        () -> {
          isLaidOut = false;
          return task.call();
        });
  }

  /// At a place in the scene, with the first button down.
  public static MouseEvent mouse(EventType<MouseEvent> type, double x, double y) {
    return new MouseEvent(
        type,
        x,
        y,
        x,
        y,
        MouseButton.PRIMARY,
        1,
        false,
        false,
        false,
        false,
        true,
        false,
        false,
        false,
        false,
        false,
        null);
  }
}
