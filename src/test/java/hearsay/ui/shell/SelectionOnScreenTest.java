package hearsay.ui.shell;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.EVENT;
import static hearsay.base.text.Wording.GRAPH;
import static hearsay.base.text.Wording.INSPECTOR;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.waiting.MessageMenu;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.DetailLevel;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Labeled;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.input.MouseButton;
import javafx.stage.PopupWindow;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What is clicked in the graph is told by the inspector, and looks in the past as it did.
@Tag("long")
class SelectionOnScreenTest {
  private static final long SLOW_HOP_NANOS = 2_000_000_000L;
  private static final Link LINK = new Link("n1", "n2");

  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          new ClusterSettings(5, Rule.PN, Topology.MESH, SLOW_HOP_NANOS, 1), DetailLevel.EXPLORE);

  @Test
  void inspectingAMessageShowsItsBytes() {
    lab.until(() -> lab.isShown("#inspectorPane"));
    var flight = clickedNewsHalfway();

    inspectMessageAt(place(flight));

    lab.until(() -> selection() instanceof Selection.Frame);
    var selected = (Selection.Frame) selection();
    assertThat(selected.link()).isEqualTo(flight.link());
    lab.until(() ->
        inspected().contains(INSPECTOR.text("wire"))
            && inspected().contains(INSPECTOR.text("bytes")));
    assertThat(inspected())
        .anyMatch(text -> text.matches(INSPECTOR.pattern("wire.due", ANY)))
        .contains(INSPECTOR.text("parts"));
  }

  @Test
  void aMenuStaysWithinTheWindow() {
    lab.run(() -> lab.stage().setWidth(800));
    lab.until(() -> lab.stage().getScene().getWidth() == 800 && lab.isInside("#rule"));

    lab.robot().moveTo("#rule").press(MouseButton.PRIMARY).release(MouseButton.PRIMARY);

    lab.until(() ->
        Window.getWindows().stream()
            .filter(ContextMenu.class::isInstance)
            .map(menu -> ((ContextMenu) menu).getSkin().getNode())
            .map(menu -> menu.localToScreen(menu.getLayoutBounds()))
            .anyMatch(menu -> menu.getMaxX() <= lab.stage().getWidth() + 1));
  }

  @Test
  void aSubmenuWithoutRoomAtTheRightOpensAtTheLeftOfItsMenu() {
    lab.run(() -> lab.stage().setWidth(800));
    lab.until(() -> lab.stage().getScene().getWidth() == 800);
    // Short, so that the screen has room for it: at its edge the toolkit turns it by itself.
    var submenu = lab.onFx(() -> new Menu("More", null, new MenuItem("Beyond")));
    var menu = lab.onFx(() -> new ContextMenu(submenu));
    lab.run(() -> menu.show(lab.stage(), 750, 200));
    lab.until(() -> menu.getAnchorX() < 750);

    lab.robot().moveTo(lab.onFx(submenu::getStyleableNode));

    lab.until(() ->
        Window.getWindows().stream()
            .anyMatch(window ->
                window instanceof ContextMenu opened
                    && menu.equals(opened.getOwnerWindow())
                    && opened.getAnchorX() < menu.getAnchorX()));
    lab.run(menu::hide);
  }

  @Test
  void aPlusThatIsPointedAtSaysWhoWillHearItFromWhom() {
    lab.run(() -> lab.viewModel().selection().treeShownProperty().set(true));
    lab.run(() ->
        lab.viewModel().links().cut(Set.of(LINK, new Link("n1", "n3"), new Link("n1", "n4"))));
    lab.until(() -> lab.severed().size() == 6);

    // The pointer may have been there since the last test.
    lab.robot().moveTo("#minus-n1").moveTo("#plus-n1");

    lab.until(() ->
        lab.text("#graph-tip")
            .equals(
                GRAPH.text("ways.only", "n1", "n5", EVENT.text("list.and", "n2, n3", "n4"), 3)));
    lab.robot().moveTo("#minus-n1");
    lab.until(() -> !lab.isShown("#graph-tip"));
    lab.run(() -> lab.viewModel().selection().treeShownProperty().set(false));
  }

  @Test
  void aRightClickBesideADotMeansTheDot() {
    lab.run(() -> lab.viewModel().appearance().levelProperty().set(DetailLevel.LECTURE));
    var flight = clickedNewsHalfway();
    var dot = place(flight);
    var other = lab.center(flight.link().from());

    inspectMessageAt(dot.add(other.subtract(dot).normalize().multiply(25)));

    lab.until(() -> selection() instanceof Selection.Frame);
    assertThat(((Selection.Frame) selection()).link()).isEqualTo(flight.link());
    assertThat(lab.severed()).isEmpty();
  }

  @Test
  void aDotThatTeachesNothingLeavesAClickInALectureToTheLinkBelowIt() {
    lab.run(() -> lab.viewModel().appearance().levelProperty().set(DetailLevel.LECTURE));
    // Nobody has counted, so nobody has news.
    var flight = pauseHalfway(any -> true);

    lab.click(place(flight));

    lab.until(() -> lab.severed().equals(Set.of(LINK, LINK.reversed())));
    assertThat(selection()).isEqualTo(Selection.NONE);
  }

  @Test
  void aLinkIsInspectedByItsMenu() {
    lab.until(() -> lab.isShown("#inspectorPane"));

    lab.robot().clickOn(lab.middle(LINK), MouseButton.SECONDARY);
    lab.until(() -> menuItem(GRAPH.text("link.inspect", "n1–n2")).isPresent());
    lab.robot()
        .clickOn(lab.onFx(() -> menuItem(GRAPH.text("link.inspect", "n1–n2")).orElseThrow()));

    lab.until(() -> selection() instanceof Selection.Direction);
    lab.until(() -> inspected().contains(INSPECTOR.text("latency")));
    assertThat(lab.severed()).isEmpty();
  }

  @Test
  void cardsOfThePastSayWhatWasThen() {
    lab.click("#plus-n1");
    lab.until(() -> lab.text("#value-n1").equals("1"));

    lab.run(
        () -> lab.viewModel().timeline().seek(lab.viewModel().timeline().journal().begin() + 30));

    lab.until(() -> lab.text("#value-n1").equals("0"));

    lab.run(() -> lab.viewModel().timeline().backToLive());
    lab.until(() -> lab.text("#value-n1").equals("1"));
  }

  @Test
  void aClickOnAPausedMessageInspectsItAndCutsNothing() {
    var flight = clickedNewsHalfway();
    var place = place(flight);
    lab.robot().moveTo(place);
    lab.until(() ->
        lab.isShown("#graph-tip") && lab.text("#graph-tip").equals(GRAPH.text("click.message")));

    lab.click(place);

    lab.until(
        () -> selection() instanceof Selection.Frame frame && frame.link().equals(flight.link()));
    assertThat(lab.severed()).isEmpty();
  }

  @Test
  void aNodeSelectedAnywhereIsSelectedInTheGraph() {
    lab.run(() -> lab.viewModel().selection().selectionProperty().set(new Selection.Node("n3")));

    lab.until(() -> lab.viewModel().selection().selectedNodeProperty().get().equals("n3"));
    lab.until(() -> inspected().contains("n3"));
  }

  private void inspectMessageAt(Point2D point) {
    var text = Texts.of(MessageMenu.class).get("inspect");
    lab.robot().clickOn(point, MouseButton.SECONDARY);
    lab.until(() -> menuItem(text).isPresent());
    lab.robot().clickOn(lab.onFx(() -> menuItem(text).orElseThrow()));
  }

  private Selection selection() {
    return lab.viewModel().selection().selectionProperty().get();
  }

  private InFlightMessage clickedNewsHalfway() {
    lab.viewModel().cluster().time().pause();
    lab.click("#plus-n1");
    lab.until(() -> lab.text("#value-n1").equals("1"));
    // The button's tooltip would cover the link and take the next click.
    lab.robot().moveTo(lab.middle(new Link("n3", "n4")));
    lab.until(() -> Window.getWindows().stream().noneMatch(PopupWindow.class::isInstance));
    return pauseHalfway(flight -> lab.now().wouldChangeReceiver(flight));
  }

  /// Lets time pass in small steps, which the clock itself ends: no frame slips by while the window
  /// or the test is slow.
  private InFlightMessage pauseHalfway(Predicate<InFlightMessage> isMeant) {
    var time = lab.viewModel().cluster().time();
    var clock = lab.viewModel().cluster().clock();
    time.pause();
    lab.until(() -> {
      if (!clock.isStopped()) {
        return false;
      }
      var isThere = onTheWay(isMeant).isPresent();
      if (!isThere) {
        clock.at(clock.nowNanos() + clock.hopClusterNanos() / 40, time::pause);
        time.resume();
      }
      return isThere;
    });
    var paused = lab.viewModel().cluster().journal().end();
    lab.untilSnapshot(now -> now.isPaused() && now.position() >= paused);
    return lab.onFx(() -> onTheWay(isMeant).orElseThrow());
  }

  /// One about halfway between two cards that are neighbours on the ring: none hides another there.
  private Optional<InFlightMessage> onTheWay(Predicate<InFlightMessage> isMeant) {
    return lab.now().flights().values().stream()
        .filter(isMeant)
        .filter(flight -> flight.link().undirected().equals(LINK))
        .filter(flight -> fraction(flight) > 0.4 && fraction(flight) < 0.8)
        .min(Comparator.comparingLong(InFlightMessage::position));
  }

  private double fraction(InFlightMessage flight) {
    var now = lab.viewModel().cluster().clock().nowNanos();
    double lead = FlightTable.leads(lab.viewModel().landings()).getOrDefault(flight.frame(), 0.0);
    return lead
        + (1 - lead) * (now - flight.sentAtNanos()) / (flight.dueNanos() - flight.sentAtNanos());
  }

  private Point2D place(InFlightMessage flight) {
    var at = Segment.between(card(flight.link().from()), card(flight.link().to()));
    var point = at.at(fraction(flight));
    return new Point2D(point.x(), point.y());
  }

  /// On the screen, once it stands still.
  private Box card(String node) {
    lab.center(node);
    return lab.onFx(() -> {
      var card = lab.node("#node-" + node);
      var bounds = card.localToScreen(card.getLayoutBounds());
      return new Box(bounds.getMinX(), bounds.getMinY(), bounds.getWidth(), bounds.getHeight());
    });
  }

  private List<String> inspected() {
    return lab.node("#inspectorPane").lookupAll("*").stream()
        .filter(Labeled.class::isInstance)
        .map(node -> ((Labeled) node).getText())
        .toList();
  }

  private static Optional<Node> menuItem(String text) {
    return Window.getWindows().stream()
        .filter(PopupWindow.class::isInstance)
        .flatMap(popup -> popup.getScene().getRoot().lookupAll(".menu-item .label").stream())
        .filter(node -> node instanceof Labeled label && label.getText().equals(text))
        .findFirst();
  }
}
