package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.merge.ShownSides;
import hearsay.journal.verdict.Lag;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.Splits;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.group.SidesPainter;
import hearsay.ui.graph.group.SidesPicture;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.merge.MergeRoom;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.LabSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CardPositionsTest {
  private final Appearance appearance = new Appearance(LabSettings.DEFAULT);
  private final Camera camera = new Camera(appearance);
  private final Map<String, double[]> dragged = new HashMap<>();
  private final CardPositions positions = new CardPositions(dragged, appearance, camera);

  @ParameterizedTest
  @CsvSource({
    "MESH, 5",
    "MESH, 12",
    "MESH, 30",
    "RING, 12",
    "RING, 30",
    "LINE, 12",
    "STAR, 12",
    "GRID, 12",
    "RANDOM, 12",
    "RANDOM, 40"
  })
  void cardsMoveOnlyForIslandsAndThenReturn(Topology topology, int count) {
    var world = GraphWorld.of(topology, count);
    var before = shown(world);

    for (var link : betweenHalves(world)) {
      var plan = shown(world.severBoth(link.from(), link.to()));
      var sides = world.snapshot().groups().size();
      assertThat(plan.islands()).hasSize(sides == 1 || sides > 4 ? 0 : sides);
      assertThat(plan.equals(before)).isEqualTo(plan.islands().isEmpty());
    }
    assertThat(world.snapshot().groups()).hasSizeGreaterThan(1);
    betweenHalves(world).forEach(link -> heal(world, link));
    assertThat(shown(world)).isEqualTo(before);
  }

  @Test
  void cardsSlideToTheirIslandsUnlessMotionIsReduced() {
    var together = shown(GraphWorld.mesh(5)).box("n1").center();
    var split = GraphWorld.mesh(5).split(2);

    assertThat(shown(split, false, 0).box("n1").center().distance(together)).isLessThan(2);
    var halfway = shown(split, false, CardAnimation.DURATION_NANOS / 4).box("n1").center();
    appearance.reducedMotionProperty().set(true);
    var jumped = shown(split, false, CardAnimation.DURATION_NANOS / 4);
    appearance.reducedMotionProperty().set(false);
    var apart = shown(split, false, CardAnimation.DURATION_NANOS);

    assertThat(jumped).isEqualTo(apart);
    assertThat(positions.areMoving()).isFalse();
    assertThat(halfway.distance(together))
        .isBetween(10.0, apart.box("n1").center().distance(together) - 10);
  }

  @Test
  void theGapOpensAndClosesWithTheCards() {
    var whole = GraphWorld.mesh(5);
    var split = GraphWorld.mesh(5).split(2);
    long duration = CardAnimation.DURATION_NANOS;
    var _ = shown(whole);

    var opening = Stream.of(0L, duration / 2, duration).map(at -> shown(split, false, at)).toList();
    var closing =
        Stream.of(0L, duration / 2).map(at -> shown(whole, false, 2 * duration + at)).toList();

    var gap = gap(opening.getLast());
    assertThat(opening).map(it -> Math.round(2 * gap(it) / gap)).containsExactly(0L, 1L, 2L);
    assertThat(opening).map(it -> it.islands().getFirst().opacity()).containsExactly(0.0, 0.5, 1.0);
    assertThat(closing).map(it -> Math.round(2 * gap(it) / gap)).containsExactly(2L, 1L);
    assertThat(shown(whole, false, 3 * duration).islands()).isEmpty();
  }

  @Test
  void everyFrameBetweenTwoPartitionsCanBeDrawn() {
    var splits =
        Stream.concat(Stream.of("aaaaaa"), Splits.random(6, 9)).map(Splits::world).toList();
    long nanos = 0;
    var opacities = new HashSet<Double>();
    for (var world : Stream.concat(splits.stream(), splits.reversed().stream()).toList()) {
      // The next partition comes before the cards have arrived.
      for (var frame = 0; frame < 4; frame++) {
        nanos += CardAnimation.DURATION_NANOS / 4;
        var plan = shown(world, false, nanos);
        var now = world.snapshot();
        var picture = SidesPicture.of(ShownSides.of(now), plan, LinkFrame.EMPTY, Lag.NONE);
        var painter = new SidesPainter(Palette.of(false), picture);
        assertThat(String.join("", SvgSurface.elements(painter::paint))).doesNotContain("NaN");
        plan.islands().forEach(island -> opacities.add(island.opacity()));
      }
    }
    assertThat(opacities).hasSizeGreaterThan(4).allMatch(it -> it >= 0 && it <= 1);
  }

  private static double gap(CardPlan plan) {
    return plan.islands().getFirst().gapTo(plan.islands().getLast()).width();
  }

  @Test
  void aCardFollowsADragWithinItsIslandAndReturnsAfterwards() {
    var split = GraphWorld.mesh(5).split(1);
    positions.drag("n1", new double[] {0.9, 0.1});
    var usual = shown(GraphWorld.mesh(5));
    var plan = shown(split);
    var island = plan.islands().getLast().body();
    assertThat(plan.box("n1").contains(island.center())).isTrue();
    assertThat(Math.abs(plan.box("n1").center().x() - island.center().x())).isLessThan(2);

    positions.drag("n1", new double[] {0, 1});

    var card = shown(split).box("n1");
    assertThat(island.contains(card)).isTrue();
    assertThat(
            new Point(card.x(), card.bottom() + plan.metrics().dockHeight())
                .distance(island.corners().getLast()))
        .isLessThan(12);
    assertThat(shown(GraphWorld.mesh(5))).isEqualTo(usual);
    assertThat(dragged.get("n1")).containsExactly(0.9, 0.1);
  }

  private static GraphWorld heal(GraphWorld world, Link link) {
    return world.heal(link.from(), link.to()).heal(link.to(), link.from());
  }

  private static List<Link> betweenHalves(GraphWorld world) {
    var half = world.names.subList(0, world.names.size() / 2);
    return world.snapshot().links().keySet().stream()
        .filter(link -> half.contains(link.from()) && !half.contains(link.to()))
        .toList();
  }

  private CardPlan shown(GraphWorld world) {
    return shown(world, true, 0);
  }

  private CardPlan shown(GraphWorld world, boolean isJump, long nanos) {
    var now = world.snapshot();
    camera.fit(new Box(0, 0, 1366, 530), world.names.size());
    return positions.at(
        new ShownMoment(now, now, List.of(), isJump, true, 0, 0),
        now,
        TextSize.of(appearance),
        MergeRoom.NONE,
        nanos);
  }
}
