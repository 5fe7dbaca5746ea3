package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.ui.graph.GraphView;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.group.SidesPicture;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class IslandsOnScreenTest {
  private static final List<Link> BETWEEN_SIDES =
      Stream.of("n1", "n2", "n4")
          .flatMap(one -> Stream.of("n3", "n5").map(other -> new Link(one, other)))
          .toList();

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();
  private final Set<Link> cut = new HashSet<>();

  @Test
  void everyClickTogglesTheLinkUnderThePointerAndASecondOneUndoesIt() {
    var usual = places();

    // The last cut and the first heal move the cards, so they are undone and repeated.
    BETWEEN_SIDES.forEach(link -> click(link, link.equals(BETWEEN_SIDES.getLast()) ? 3 : 1));
    assertThat(sides().islands()).hasSize(2);
    assertThat(places()).isNotEqualTo(usual);
    BETWEEN_SIDES.forEach(link -> click(link, link.equals(BETWEEN_SIDES.getFirst()) ? 3 : 1));

    assertThat(sides().islands()).isEmpty();
    assertThat(places()).isEqualTo(usual);
  }

  @Test
  void aSecondClickUndoesACutThoughTheHandHasMovedALittle() {
    var last = new Link("n1", "n2");
    var others = Set.of(new Link("n1", "n3"), new Link("n1", "n4"), new Link("n1", "n5"));
    var pointer = lab.middle(last);
    lab.run(() -> lab.viewModel().links().cut(others));
    lab.until(() -> lab.severed().size() == 6);

    lab.click(pointer);
    lab.until(() -> !graph().sides().islands().isEmpty());
    var _ = places();
    lab.click(pointer.add(9, 12));

    lab.until(() -> lab.severed().size() == 6);
    assertThat(lab.severed()).doesNotContain(last);
  }

  @Test
  void theMarkInTheGapHealsTheLinksBetweenTheSidesOnly() {
    var within = new Link("n1", "n2");
    lab.run(() -> lab.viewModel().links().cut(Set.of(within)));
    lab.run(() -> lab.viewModel().links().cut(Set.copyOf(BETWEEN_SIDES)));
    lab.until(() -> graph().sides().cuts() == BETWEEN_SIDES.size() && !graph().areCardsMoving());

    lab.click(onScreen(sides().healMark().orElseThrow().center()));

    lab.until(() -> lab.severed().equals(Set.of(within, within.reversed())));
  }

  @Test
  void theMergeCoversNoCardAndItsRoomStaysBetweenTwoClicks() {
    var usual = places();
    lab.run(() -> lab.viewModel().links().isolate("n2"));
    lab.increment();
    lab.run(() -> lab.viewModel().links().healAll());
    lab.until(() -> lab.isShown("#merge") && lab.now().isAgreed());
    var belowTable = places();
    assertThat(LabOnScreen.NODES).allMatch(node -> lab.areApart("#merge", "#node-" + node));

    lab.click("#plus-n1");
    lab.until(() -> !lab.isShown("#merge") && lab.values().getLast() == 2);
    assertThat(places()).isEqualTo(belowTable).isNotEqualTo(usual);
    lab.robot().moveTo("#words");

    lab.until(() -> lab.node("#merge").getLayoutBounds().getHeight() == 0);
    assertThat(places()).isEqualTo(usual);
  }

  @Test
  void theIslandsStayUntilTheSidesAgreeAndWhileTheUserClicksOnACard() {
    lab.run(() -> lab.viewModel().links().isolate("n2"));
    lab.until(() -> !graph().sides().islands().isEmpty());
    lab.click("#plus-n1");
    lab.until(() -> lab.values().equals(List.of(1L, 0L, 1L, 1L, 1L)));
    var apart = places();

    lab.run(() -> lab.viewModel().links().healAll());
    lab.until(() -> lab.now().isAgreed() && graph().sides().cuts() == 0);

    // The pointer is still on the button that it has clicked.
    assertThat(sides().islands())
        .map(it -> it.heading().former())
        .containsExactlyInAnyOrder("", "0");
    assertThat(places()).isEqualTo(apart);
    assertThat(lab.isShown("#merge")).isFalse();
    lab.robot().moveTo("#words");
    lab.until(() -> lab.isShown("#merge") && graph().sides().islands().isEmpty());
  }

  /// The cards come to rest between the clicks, while the pointer stays where it is.
  private void click(Link link, int times) {
    var place = lab.onFx(() -> graph().links().line(link).orElseThrow().route().at(0.37));
    var pointer = onScreen(place);
    for (var click = 0; click < times; click++) {
      lab.click(pointer);
      if (!cut.removeAll(Set.of(link, link.reversed()))) {
        cut.addAll(Set.of(link, link.reversed()));
      }
      lab.until(() -> lab.severed().equals(cut) && !graph().areCardsMoving());
    }
  }

  private List<Point2D> places() {
    lab.until(() -> !graph().areCardsMoving());
    return lab.onFx(() ->
        LabOnScreen.NODES.stream()
            .map(node -> lab.node("#node-" + node))
            .map(card -> card.localToScene(0, 0))
            .toList());
  }

  private Point2D onScreen(Point point) {
    return lab.onFx(() -> graph().localToScreen(point.x(), point.y()));
  }

  private SidesPicture sides() {
    return lab.onFx(() -> graph().sides());
  }

  private GraphView graph() {
    return (GraphView) lab.node("#graph");
  }
}
