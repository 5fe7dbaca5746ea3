package hearsay.ui.graph.link;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.Splits;
import hearsay.ui.graph.Stages;
import hearsay.ui.graph.geometry.Box;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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

  private static LinkFrame frame(GraphWorld world) {
    var now = world.snapshot();
    return DrawnLinks.of(now, Splits.plan(now, STAGE), LinkFrames.Emphasis.NONE);
  }
}
