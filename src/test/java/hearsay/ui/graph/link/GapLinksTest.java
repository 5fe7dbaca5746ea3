package hearsay.ui.graph.link;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelSurface;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.Splits;
import hearsay.ui.graph.Stages;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.LinkWeight;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class GapLinksTest {
  private static final Box STAGE = Stages.WHOLE.get(1);

  static Stream<String> splits() {
    return Stream.concat(Splits.ofFiveInTwo(), Splits.random(5, 12));
  }

  @ParameterizedTest
  @MethodSource("splits")
  void everyLinkCanBeClickedAndNoCutPassesBehindACard(String split) {
    var now = Splits.world(split).snapshot();
    for (var stage : Stages.WHOLE) {
      var plan = Splits.plan(now, stage);
      var frame = DrawnLinks.of(now, plan, LinkFrames.Emphasis.NONE);

      assertThat(frame.marks()).isEmpty();
      assertThat(frame.lines()).hasSize(10).allMatch(it -> it.isCut() == frame.isFaintCut(it));
      for (var line : frame.lines()) {
        var points = IntStream.range(1, 50).mapToObj(i -> line.route().at(i / 50.0)).toList();
        assertThat(points.stream().filter(at -> LinkHits.at(frame, at).equals(Optional.of(line))))
            .as("%s on %s", line.pair(), stage)
            .hasSizeGreaterThan(10);
        assertThat(plan.boxes().values())
            .as("%s on %s", line.pair(), stage)
            .noneMatch(card -> points.stream().anyMatch(card.grown(-12)::contains));
      }
    }
  }

  @Test
  void aCutWithinASideKeepsItsMark() {
    var frame = frame(Splits.world("aaaab").severBoth("n1", "n3"));

    assertThat(frame.marks()).containsOnlyKeys(new Link("n1", "n3"));
    assertThat(frame.gap()).hasSize(4);
  }

  @Test
  void aFewOneWayCutsBetweenIslandsAreDrawnInFull() {
    var frame = frame(GraphWorld.mesh(3).sever("n1", "n2").sever("n1", "n3"));

    assertThat(frame.gap()).hasSize(2);
    assertThat(frame.lines()).noneMatch(frame::isFaintCut);
  }

  @Test
  void theCutsOfACrashedNodeCrossTheGapToo() {
    assertThat(frame(Splits.world("aaabb").crash("n3")).gap()).hasSize(6);
  }

  @Test
  void aSampleStandsForVeryManyCuts() {
    var frame = frame(GraphWorld.mesh(60).split(30));

    assertThat(frame.gap()).hasSize(900);
    assertThat(frame.lines())
        .hasSizeBetween(LinkFrame.MAX_IN_GAP / 2, 5 * LinkFrame.MAX_IN_GAP / 4);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 12, 50})
  void theCutsBetweenIslandsAppearOnlyNearThePointer(int nodes) {
    var frame = frame(GraphWorld.mesh(nodes).split(nodes / 2));
    var cuts = frame.lines().stream().filter(LinkLine::isCut).toList();
    var onlyCuts = new LinkFrame(cuts, Set.of(), frame.gap(), frame.marks());

    assertThat(painted(onlyCuts)).isFalse();
    assertThat(LinkHits.revealed(frame, new Point(0, -100))).isEmpty();
    assertThat(cuts)
        .isNotEmpty()
        .allMatch(it -> LinkHits.revealed(frame, it.route().at(0.4)).contains(it));
  }

  @Test
  void cutsStayVisibleIfTheSidesAreTooManyForIslands() {
    assertThat(painted(frame(Splits.world("abcde")))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"7, 3", "12, 6", "50, 25", "50, 1"})
  void oneHealedLinkStandsOutOfACrowdWithAndWithoutIslands(int nodes, int first) {
    var world = GraphWorld.mesh(nodes).split(first);
    var islands = Splits.plan(world.snapshot(), STAGE);
    assertThat(frame(world).lines()).noneMatch(it -> it.weight() == LinkWeight.BRIDGE);
    var healed = new Link("n1", "n" + nodes);
    var now = world.heal(healed.from(), healed.to()).heal(healed.to(), healed.from()).snapshot();

    for (var plan : List.of(islands, Splits.plan(now, STAGE))) {
      assertThat(DrawnLinks.of(now, plan, LinkFrames.Emphasis.NONE).lines())
          .filteredOn(it -> it.weight() == LinkWeight.BRIDGE)
          .map(LinkLine::pair)
          .containsExactly(healed);
    }
  }

  private static boolean painted(LinkFrame frame) {
    var surface = new PixelSurface(STAGE.width(), STAGE.height(), 1);
    new LinkPainter(Palette.of(false), 16).paint(surface, frame);
    return IntStream.of(surface.pixels()).anyMatch(pixel -> pixel != 0);
  }

  private static LinkFrame frame(GraphWorld world) {
    var now = world.snapshot();
    return DrawnLinks.of(now, Splits.plan(now, STAGE), LinkFrames.Emphasis.NONE);
  }
}
