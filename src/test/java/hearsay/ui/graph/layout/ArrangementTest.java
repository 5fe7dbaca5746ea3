package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.journal.event.Topology;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.Splits;
import hearsay.ui.graph.Stages;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.Island;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class ArrangementTest {
  private static final Box STAGE = Stages.WHOLE.get(1);

  static Stream<String> randomSplits() {
    return Stream.of(5, 12, 30, 100).flatMap(nodes -> Splits.random(nodes, 9));
  }

  @ParameterizedTest
  @MethodSource("hearsay.ui.graph.Splits#ofFiveInTwo")
  void eachSideOfFiveNodesIsOneIslandOfFullCards(String split) {
    var now = Splits.world(split).snapshot();

    Stages.ALL.forEach(stage -> assertIslands(now, stage));
    assertThat(Splits.plan(now, STAGE).metrics().size()).isEqualTo(CardSize.FULL);
    assertThat(Splits.plan(now, STAGE).metrics().em()).isGreaterThanOrEqualTo(20);
  }

  @ParameterizedTest
  @MethodSource("randomSplits")
  @Tag("long")
  @Sweep.Sample(every = 4)
  void eachSideOfARandomSplitIsOneIsland(String split) {
    var now = Splits.world(split).snapshot();

    Stages.ALL.forEach(stage -> assertIslands(now, stage));
  }

  @ParameterizedTest
  @EnumSource
  void everyTopologyHasIslandsEvenOnATinyStage(Topology topology) {
    var now = Splits.world(topology, "aaaaaaaaaaab").snapshot();

    Stream.of(STAGE, new Box(0, 0, 300, 120), new Box(0, 0, 60, 90))
        .forEach(stage -> assertIslands(now, stage));
  }

  private static void assertIslands(ClusterSnapshot now, Box stage) {
    var plan = Splits.plan(now, stage);

    assertThat(plan.islands())
        .map(Island::cards)
        .containsExactlyInAnyOrderElementsOf(now.groups().stream().map(Group::members).toList());
    for (var island : plan.islands()) {
      assertThat(stage.contains(island.frame())).isTrue();
      assertThat(island.cards())
          .as("%s", stage)
          .allMatch(card -> island.body().grown(0.01).contains(plan.box(card)));
    }
    assertThat(Clearance.areApart(plan.islands().stream().map(Island::frame).toList(), 4)).isTrue();
    assertThat(Clearance.areApart(List.copyOf(plan.boxes().values()), 0.1)).isTrue();
  }

  @Test
  void aCrashedNodeKeepsItsPlaceOnItsIsland() {
    var before = Splits.plan(Splits.world("abbaa").snapshot(), STAGE);

    assertThat(Splits.plan(Splits.world("abbaa").crash("n3").snapshot(), STAGE)).isEqualTo(before);
  }

  @Test
  void aSideThatHasCrashedDoesNotMoveToAnotherSidesIsland() {
    for (var sides : List.of("abc", "abcde")) {
      assertThat(Splits.plan(Splits.world(sides).crash("n2").snapshot(), STAGE).islands())
          .isEmpty();
    }
  }

  @Test
  void islandsStandWhereTheirNodesWere() {
    assertThat(Splits.plan(Splits.world("aaabb").snapshot(), STAGE).islands())
        .map(Island::cards)
        .containsExactly(Set.of("n4", "n5"), Set.of("n1", "n2", "n3"));
  }

  @Test
  void aStarStaysAStarWhenItsHubCrashes() {
    var before = Splits.plan(GraphWorld.of(Topology.STAR, 5).snapshot(), STAGE);

    assertThat(Splits.plan(GraphWorld.of(Topology.STAR, 5).crash("n1").snapshot(), STAGE))
        .isEqualTo(before);
  }

  @Test
  void fiveSidesStayWhereTheyAre() {
    assertThat(Splits.plan(Splits.world("abcde").snapshot(), STAGE))
        .isEqualTo(Splits.plan(GraphWorld.mesh(5).snapshot(), STAGE));
  }
}
