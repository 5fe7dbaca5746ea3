package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.engine.crdt.Rule;
import hearsay.journal.merge.MergeTable;
import hearsay.journal.merge.Merges;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.Splits;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.merge.MergeRoom;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MergeRoomTest {
  private static final TextSize TEXT = TextSize.of(DetailLevel.LECTURE, false, 1);

  /// The cards' area in windows of 1366×768 and 800×560, each without and with a pane.
  private static final List<Box> STAGES =
      List.of(
          new Box(0, 0, 1366, 505),
          new Box(0, 0, 900, 505),
          new Box(0, 0, 800, 300),
          new Box(0, 0, 480, 300));

  private static final MergeTable SUM =
      Merges.table(Merges.merged(Merges.healAll(Merges.diverged()))).orElseThrow();
  private static final MergeTable SIBLINGS =
      Merges.table(Merges.cart(Rule.SIBLINGS).play("n1>n2").journal()).orElseThrow();

  private record Healed(CardPlan usual, Box table, CardPlan plan) {
    static Healed of(ClusterSnapshot now, MergeTable table, Box stage) {
      var usual = ClusterLayout.plan(stage.width(), stage.height(), now, Map.of(), TEXT);
      var room = MergeRoom.of(table, stage, TEXT.notes(), Arrangement.needsHeight(now));
      var plan =
          Arrangement.of(now, usual, room)
              .apply(usual, stage.width(), stage.height(), now, Map.of(), TEXT);
      return new Healed(usual, room.table(stage), plan);
    }
  }

  /// The ratio of width to height of the figure that the links form.
  private static double flatness(CardPlan plan) {
    var xs = plan.boxes().values().stream().mapToDouble(Box::x).summaryStatistics();
    var ys = plan.boxes().values().stream().mapToDouble(Box::y).summaryStatistics();
    return (xs.getMax() - xs.getMin()) / (ys.getMax() - ys.getMin());
  }

  /// The cards with the room that a badge takes above each.
  private static List<Box> withBadges(CardPlan plan) {
    var badge = CardPlan.BADGE_HEIGHT_EM * plan.metrics().em();
    return plan.boxes().values().stream()
        .map(it -> new Box(it.x(), it.y() - badge, it.width(), it.height() + badge))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  @Tag("long")
  @Sweep.Sample(every = 3)
  void aTableFlattensNoGraphAndCoversNoCardOrBadge(int nodes) {
    var now = GraphWorld.mesh(nodes).snapshot();
    for (var stage : STAGES) {
      for (var table : List.of(SUM, SIBLINGS)) {
        var healed = Healed.of(now, table, stage);

        assertThat(healed.table().height()).as("%s", stage).isPositive();
        assertThat(stage.contains(healed.table())).as("%s", stage).isTrue();
        assertThat(withBadges(healed.plan())).as("%s", stage).noneMatch(healed.table()::overlaps);
        if (nodes > 2) {
          assertThat(flatness(healed.plan()))
              .as("%s", stage)
              .isLessThan(1.05 * Math.max(3, flatness(healed.usual())));
        }
      }
    }
  }

  @Test
  void fiveCardsKeepTheirDetailsAndTheirHeightBesideTheTable() {
    var healed = Healed.of(GraphWorld.mesh(5).snapshot(), SUM, STAGES.getFirst());

    assertThat(healed.plan().metrics().size()).isEqualTo(CardSize.FULL);
    assertThat(healed.plan().metrics().em()).isGreaterThan(0.8 * healed.usual().metrics().em());
    assertThat(healed.plan().boxes().values()).allMatch(it -> it.right() < healed.table().x());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ab", "abbaa", "aabbcc", "aaaabbbb"})
  void noBadgeReachesIntoTheHeadingOfAnIsland(String split) {
    for (var stage : STAGES) {
      var plan = Splits.plan(Splits.world(split).snapshot(), stage);

      for (var island : plan.islands()) {
        assertThat(withBadges(plan)).as("%s", stage).noneMatch(island.heading()::overlaps);
      }
    }
  }
}
