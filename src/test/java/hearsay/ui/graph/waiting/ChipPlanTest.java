package hearsay.ui.graph.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.description.Replicas;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.pulse.ShownMessages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChipPlanTest {
  private static final Box AREA = new Box(0, 0, 1280, 620);

  @ParameterizedTest
  @CsvSource({
    "3, 9, VERSIONED, true",
    "5, 5, OR_SET, true",
    "12, 2, LWW, true",
    "12, 8, PN, false"
  })
  void messagesCoverNeitherCardsNorEachOther(int nodes, int sends, Rule rule, boolean showsContent)
      throws IOException {
    var snapshot = afterSends(nodes, sends, rule);
    var room = room(nodes);

    var chips = ChipPlan.EMPTY.next(snapshot.waiting(), Replicas.of(snapshot), room).chips();

    assertThat(chips).hasSize(sends * (nodes - 1));
    var taken = new ArrayList<>(room.cards().boxes().values());
    for (var chip : chips) {
      assertThat(AREA.contains(chip.box())).isTrue();
      assertThat(chip.box().overlapArea(taken)).as(chip.description()).isZero();
      assertThat(chip.shown().cells().isEmpty()).isEqualTo(!showsContent);
      taken.add(chip.box());
    }
  }

  @Test
  void aSingleMessageStandsInTheMiddleOfItsLink() throws IOException {
    var snapshot = afterSends(3, 1, Rule.VERSIONED);

    var plan = ChipPlan.EMPTY.next(snapshot.waiting(), Replicas.of(snapshot), room(3));

    assertThat(plan.chips())
        .hasSize(2)
        .allMatch(chip -> chip.box().center().distance(chip.link().at(0.5)) < 1);
    assertThat(
            FlightTable.inSlowMotion(snapshot, room(3).cards(), ShownMessages.ALL, List.of())
                .size())
        .isZero();
  }

  @Test
  void theOthersStayWhenAMessageComesOrGoes() throws IOException {
    var snapshot = afterSends(3, 3, Rule.VERSIONED);
    var all = snapshot.waiting();
    var replicas = Replicas.of(snapshot);
    var before = ChipPlan.EMPTY.next(all.subList(0, 5), replicas, room(3));

    List<InFlightMessage> rest = all.subList(1, 6);
    var after = before.next(rest, replicas, room(3));

    assertThat(after.chips().subList(0, 4)).isEqualTo(before.chips().subList(1, 5));
  }

  @Test
  void messagesGrowAgainOnceMostHaveGone() throws IOException {
    var snapshot = afterSends(12, 8, Rule.VERSIONED);
    var replicas = Replicas.of(snapshot);
    var crowded = ChipPlan.EMPTY.next(snapshot.waiting(), replicas, room(12));

    var few = crowded.next(snapshot.waiting().subList(3, 6), replicas, room(12));

    assertThat(crowded.size()).isGreaterThan(ChipPlan.Size.NORMAL);
    assertThat(few.size()).isEqualTo(ChipPlan.Size.LARGE);
  }

  private static ClusterSnapshot afterSends(int nodes, int sends, Rule rule) throws IOException {
    try (var cluster = Cluster.start(ClusterSettings.of(nodes).withRule(rule).withManual(true))) {
      for (var i = 0; i < sends; i++) {
        cluster.manual().send("n" + (1 + i % nodes));
      }
      return cluster.journal().latest();
    }
  }

  private static ChipPlan.Room room(int nodes) {
    var metrics = nodes > 5 ? CardMetrics.small(16) : CardMetrics.full(18);
    var boxes = new LinkedHashMap<String, Box>();
    for (var i = 0; i < nodes; i++) {
      var angle = 2 * Math.PI * i / nodes;
      var center = new Point(640 + 500 * Math.sin(angle), 310 - 230 * Math.cos(angle));
      boxes.put("n" + (i + 1), Box.around(center, metrics.width(), metrics.height()));
    }
    return new ChipPlan.Room(new CardPlan(metrics, boxes), List.of(), AREA, 16, false);
  }
}
