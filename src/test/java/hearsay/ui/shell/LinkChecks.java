package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.ui.graph.GraphView;
import hearsay.ui.graph.LinkRoom;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.link.LinkLine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import javafx.scene.input.KeyCode;

/// Checks of the links that a window shows, for a running cluster of up to 12 nodes. For the test's
/// thread.
final class LinkChecks {
  /// How far a click stays from cards, marks and other links, in pixels.
  private static final double MARGIN = 3;

  private final LabOnScreen lab;

  LinkChecks(LabOnScreen lab) {
    this.lab = lab;
  }

  /// Asserts that no link crosses a third card where [LinkRoom] finds room to avoid it.
  void assertNoLinkCrossesACard() {
    untilAtRest();
    assertThat(lab.onFx(() -> LinkRoom.needlessCrossings(graph().links(), cards()))).isEmpty();
  }

  /// Clicks a link where it is drawn, and asserts that this link and no other is toggled. Returns
  /// false, without a click, if cards, marks or other links hide all of it.
  boolean assertClickToggles(Link link) {
    // A key ends the time in which a second click undoes the first.
    lab.robot().type(KeyCode.F12);
    untilAtRest();
    var place = lab.onFx(() -> visiblePoint(link).map(it -> graph().localToScreen(it.x(), it.y())));
    if (place.isEmpty()) {
      return false;
    }
    var before = lab.onFx(lab::severed);
    var both = Set.of(link, link.reversed());
    var expected = new HashSet<>(before);
    if (before.containsAll(both)) {
      expected.removeAll(both);
    } else {
      expected.addAll(both);
    }

    lab.click(place.get());

    lab.until(
        () -> !lab.severed().equals(before) && lab.severed().size() % 2 == expected.size() % 2);
    assertThat(lab.onFx(lab::severed)).as("after a click on %s", link).isEqualTo(expected);
    return true;
  }

  /// The links that are drawn, in the order of their names.
  List<LinkLine> lines() {
    untilAtRest();
    return lab.onFx(() -> graph().links().lines());
  }

  /// The point of a link that is nearest to its middle, where a bend is furthest from straight.
  private Optional<Point> visiblePoint(Link link) {
    var frame = graph().links();
    var line = frame.line(link).orElseThrow();
    var cards = cards().values();
    var healMark = graph().sides().healMark();
    return IntStream.range(1, 100)
        .mapToObj(step -> line.route().at(0.5 + (step % 2 == 0 ? step : -step) / 200.0))
        .filter(at -> cards.stream().noneMatch(card -> card.grown(4 * MARGIN).contains(at)))
        .filter(at -> healMark.stream().noneMatch(mark -> mark.grown(MARGIN).contains(at)))
        .filter(at -> LinkRoom.isAlone(at, line, frame))
        .findFirst();
  }

  private Map<String, Box> cards() {
    var cards = new HashMap<String, Box>();
    for (var name : lab.now().nodes().keySet()) {
      var card = lab.node("#node-" + name);
      var bounds = graph().sceneToLocal(card.localToScene(card.getLayoutBounds()));
      cards.put(
          name, new Box(bounds.getMinX(), bounds.getMinY(), bounds.getWidth(), bounds.getHeight()));
    }
    return cards;
  }

  private void untilAtRest() {
    lab.until(() -> !graph().areCardsMoving());
    var _ = lab.center(lab.onFx(() -> lab.now().nodes().keySet().iterator().next()));
    lab.until(() -> !graph().areCardsMoving());
  }

  private GraphView graph() {
    return (GraphView) lab.node("#graph");
  }
}
