package hearsay.ui.graph.link;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.settings.DetailLevel;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The drags that split a network: the one that the hint shows, and a new user's rough one.
class SplittingStrokeTest {
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5, 8, 12, 20, 30, 50, 150})
  void theStrokeCutsEveryLinkBetweenItsSides(int nodes) {
    var mesh = Mesh.of(nodes);

    var stroke = SplittingStroke.among(mesh.plan.boxes().values()).orElseThrow();

    assertThat(mesh.cutBy(stroke)).isNotEmpty().isEqualTo(mesh.between(stroke));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5, 8, 12, 20, 30, 50})
  void theStrokeCrossesNoCard(int nodes) {
    var cards = Mesh.of(nodes).plan.boxes().values();

    var stroke = SplittingStroke.among(cards).orElseThrow();

    assertThat(cards)
        .noneMatch(it ->
            it.width() == it.height()
                ? stroke.distance(it.center()) < it.width() / 2
                : stroke.crosses(it));
  }

  @Test
  void oneCardCannotBeSplit() {
    assertThat(SplittingStroke.among(List.of(new Box(0, 0, 200, 100)))).isEmpty();
  }

  @Test
  void inACrowdADragThatStopsShortStillSplits() {
    var mesh = Mesh.of(50);

    for (int x = 250; x <= 1000; x += 50) {
      var drag = new Segment(new Point(x, 110), new Point(x + 40, 400));

      assertThat(mesh.cutBy(drag)).as("%s", drag).isEqualTo(mesh.between(drag));
    }
  }

  @Test
  void inACrowdASlipOfTheMouseDoesNotSplit() {
    var mesh = Mesh.of(50);
    var slip = new Segment(new Point(640, 240), new Point(640, 270));

    assertThat(mesh.cutBy(slip)).hasSizeLessThan(mesh.between(slip).size() / 2);
  }

  private record Mesh(CardPlan plan, LinkFrame frame) {
    static Mesh of(int nodes) {
      var now = GraphWorld.mesh(nodes).snapshot();
      var text = TextSize.of(DetailLevel.LECTURE, false, 1);
      var plan = ClusterLayout.plan(1280, 520, now, Map.of(), text);
      return new Mesh(plan, DrawnLinks.of(now, plan, LinkFrames.Emphasis.NONE));
    }

    Set<Link> cutBy(Segment drag) {
      return LinkHits.crossed(frame, plan, drag);
    }

    /// The links from the nodes on one side of a drag's line to those on the other.
    Set<Link> between(Segment drag) {
      var links = new HashSet<Link>();
      for (var one : plan.boxes().keySet()) {
        for (var other : plan.boxes().keySet()) {
          if (isLeft(one, drag) && !isLeft(other, drag)) {
            links.add(new Link(one, other).undirected());
          }
        }
      }
      return links;
    }

    private boolean isLeft(String node, Segment drag) {
      return drag.relative(plan.box(node).center()).y() < 0;
    }
  }
}
