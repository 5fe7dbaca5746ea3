package hearsay.ui.graph.link;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.LinkRoom;
import hearsay.ui.graph.Splits;
import hearsay.ui.graph.Stages;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.model.Bends;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LinkRouterTest {
  private static final Box STAGE = new Box(0, 0, 1000, 500);
  private static final Link OUTER = new Link("n1", "n3");

  /// Three cards in a row, at the bottom of the stage.
  private static final CardPlan ROW =
      new CardPlan(
          CardMetrics.small(16),
          Map.of(
              "n1", new Box(20, 395, 160, 100),
              "n2", new Box(420, 395, 160, 100),
              "n3", new Box(820, 395, 160, 100)));

  private final GraphWorld three = GraphWorld.mesh(3);
  private final CardPlan row = new LinkRouter().route(ROW, three.snapshot(), STAGE);

  static LongStream seeds() {
    return Seeds.from(1, 10);
  }

  @Test
  void aLinkBendsAroundACardAtAVisibleDistanceAndStaysOnTheStage() {
    assertThat(row.bends().shapes()).containsOnlyKeys(OUTER);
    assertThat(route(row, OUTER).crosses(row.box("n2").grown(8))).isFalse();
    assertThat(route(row, OUTER).points()).allMatch(STAGE::contains);
    assertThat(route(row, OUTER.reversed())).isEqualTo(route(row, OUTER).reversed());
  }

  @Test
  void theLinksOfFiveConnectedNodesAreStraight() {
    for (var stage : Stages.WHOLE) {
      assertThat(Splits.plan(GraphWorld.mesh(5).snapshot(), stage).bends()).isEqualTo(Bends.NONE);
    }
  }

  @Test
  void healingMovesNoLinkWhileTheCardsStay() {
    var split = Splits.plan(Splits.world("aabcc").snapshot(), STAGE);

    var healed = new LinkRouter().route(split, GraphWorld.mesh(5).snapshot(), STAGE);

    assertThat(healed.bends()).isEqualTo(split.bends()).isNotEqualTo(Bends.NONE);
  }

  @Test
  void aKnifeCutsABentLinkOnlyWhereItIsDrawn() {
    var frame = DrawnLinks.of(three.snapshot(), row, LinkFrames.Emphasis.NONE);
    var bend = route(row, OUTER).at(0.5);
    var acrossBend = new Segment(new Point(500, bend.y() - 5), new Point(500, bend.y() + 5));
    var acrossChord = new Segment(new Point(380, 435), new Point(380, 455));

    assertThat(LinkHits.crossed(frame, row, acrossBend)).containsExactly(OUTER);
    assertThat(LinkHits.crossed(frame, row, acrossChord)).containsExactly(new Link("n1", "n2"));
  }

  @Test
  void aBendGrowsSteadilyWhileCardsMove() {
    var heights =
        IntStream.rangeClosed(0, 10)
            .mapToObj(step -> ROW.with(Bends.NONE.toward(row.bends(), step / 10.0)))
            .map(plan -> -route(plan, OUTER).at(0.5).y())
            .toList();

    assertThat(heights).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void aDenseMeshKeepsItsLinksBetweenIslandsStraight() {
    var plan = Splits.plan(Splits.world("aaabbbcccddd").snapshot(), STAGE);

    assertThat(plan.bends().shapes().keySet())
        .allMatch(pair ->
            plan.islands().stream()
                .anyMatch(
                    it -> it.cards().contains(pair.from()) && it.cards().contains(pair.to())));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("long")
  void noLinkCrossesACardNeedlesslyAndEachBentOneTakesItsOwnClicks(long seed) {
    var random = new Random(seed);
    for (var nodes = 3; nodes <= 12; nodes++) {
      var sides = random.ints(nodes, 0, 1 + random.nextInt(4));
      var split = sides.mapToObj(side -> "" + side).collect(Collectors.joining());
      var stage = new Box(0, 0, random.nextInt(600, 1900), random.nextInt(300, 800));
      var now =
          Splits.world(random.nextInt(3) > 0 ? Topology.MESH : Topology.RING, split).snapshot();
      var plan = Splits.plan(now, stage);
      var frame = DrawnLinks.of(now, plan, LinkFrames.Emphasis.NONE);

      assertThat(LinkRoom.needlessCrossings(frame, plan.boxes()))
          .as("%s on %s", split, stage)
          .isEmpty();
      for (var pair : plan.bends().shapes().keySet()) {
        var route = route(plan, pair);
        var hits =
            IntStream.range(0, 40).mapToObj(step -> LinkHits.at(frame, route.at(step / 40.0)));
        assertThat(hits.filter(hit -> hit.map(LinkLine::pair).equals(Optional.of(pair))))
            .as("%s in %s on %s", pair, split, stage)
            .hasSizeGreaterThan(20);
        assertThat(route.points()).allMatch(stage::contains);
      }
    }
  }

  private static Route route(CardPlan plan, Link link) {
    return Objects.requireNonNull(plan.route(link));
  }
}
