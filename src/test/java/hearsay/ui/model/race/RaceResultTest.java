package hearsay.ui.model.race;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.snapshot.SpreadCurve.Point;
import hearsay.ui.model.gossip.ShownCurve;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RaceResultTest {
  private static final Texts TEXTS = Texts.of(RaceResult.class);
  private static final int NODES = 8;

  @ParameterizedTest
  @CsvSource({
    "PUSH mesh 1 2 4 6 7 8, PULL mesh 1 2 3 6 8, R, L, LATE_PUSHES, FEW_CALLERS",
    "PUSH mesh 1 2 2 2 4 8, PULL mesh 1 4 6 8, R, L, LUCK, FEW_CALLERS",
    "PUSH mesh 1 2 4 8, PULL mesh 1 1 3 6 8, L, L, LUCK, FEW_CALLERS",
    "PUSH mesh 1 2 4 8, PULL mesh 1 3 6 8, -, L, LUCK, FEW_CALLERS",
    "PULL mesh 1 3 6 8, PUSH_PULL mesh 1 5 8, R, R, BOTH_WAYS, FEWER_ROUNDS",
    "PULL mesh 1 5 8, PUSH_PULL mesh 1 3 6 8, L, L, LUCK, FEWER_ROUNDS",
    "STOP mesh 1 2 4 4, PULL mesh 1 1 3 6 8, R, L, DIED_OUT, STOPPING",
    "STOP mesh 1 2 4 8 8 8, PULL mesh 1 1 3 6 8, L, L, LUCK, STOPPING",
    "STOP mesh 1 2 4 4, STOP ring 1 2 2, -, R, DIED_OUT, FEWER_ROUNDS",
    "PUSH mesh 1 2 4 8, PUSH ring 1 2 4 6 8, L, L, TOPOLOGY, FEWER_ROUNDS",
    "PUSH mesh 1 2 4 8, PUSH mesh 1 2 4 8, -, -, SAME_CALLS, COUNTED",
    "AGAIN mesh 1 2 4 6 7 8, PULL mesh 1 3 6 8, R, R, LATE_PUSHES, OTHER_UPDATES",
    "AGAIN mesh 1 2 4 8, PULL mesh 1 1 3 6 8, L, L, LUCK, COUNTED"
  })
  void namesTheWinnerTheCheaperSideAndAReasonThatTheCurvesBearOut(
      String left,
      String right,
      String winner,
      String cheaper,
      RaceResult.Speed speed,
      RaceResult.Cost cost) {
    var result = race(left, right, false);

    assertThat(result.winner().map(RaceResult.Side::name).orElse("-")).isEqualTo(winner);
    assertThat(result.cheaper().map(RaceResult.Side::name).orElse("-")).isEqualTo(cheaper);
    assertThat(result.speed()).isEqualTo(speed);
    assertThat(result.cost()).isEqualTo(cost);
    assertThat(String.join(" ", result.explanation())).contains(result.line().text());
  }

  @Test
  void headlineAndHeadingsStateTheLead() {
    var result = race("PUSH mesh 1 2 4 6 7 7 8", "PULL mesh 1 2 3 6 8", false);

    assertThat(result.text())
        .isEqualTo(TEXTS.get("win.more", TEXTS.get("sooner", "R", TEXTS.get("rounds", 2))));
    assertThat(result.heading(result.left()))
        .isEqualTo(TEXTS.get("heading.lost", "L", TEXTS.get("rounds", 6)));
    assertThat(result.heading(result.right()))
        .isEqualTo(TEXTS.get("heading.won", "R", TEXTS.get("rounds", 4)));
  }

  @Test
  void faultsTakeTheCreditFromTheStyle() {
    var result = race("PUSH mesh 1 2 4 6 7 8", "PULL mesh 1", true);

    assertThat(result.speed()).isEqualTo(RaceResult.Speed.FAULTS);
    assertThat(result.text()).isEqualTo(TEXTS.get("win.more", TEXTS.get("only", "L")));
    assertThat(result.heading(result.right())).isEqualTo(TEXTS.get("heading.missed", "R", 7));
  }

  private static RaceResult race(String left, String right, boolean hasFaults) {
    return RaceResult.of(List.of("L", "R"), List.of(finish(left), finish(right)), hasFaults);
  }

  /// Reads the gossip, the topology and the informed nodes by round. `STOP` is push that stops, and
  /// `AGAIN` is push on nodes that all hold an earlier update.
  private static Finish finish(String text) {
    var words = List.of(text.split(" ", -1));
    var kind = words.getFirst();
    var mode =
        switch (kind) {
          case "STOP" -> new GossipMode(GossipStyle.PUSH, 1, 1);
          case "AGAIN" -> GossipMode.of(GossipStyle.PUSH);
          default -> GossipMode.of(GossipStyle.valueOf(kind));
        };
    var points = new ArrayList<Point>();
    int calls = 0;
    for (var word : words.subList(2, words.size())) {
      int informed = Integer.parseInt(word);
      points.add(new Point(mode, informed, NODES, calls, 0, calls));
      calls += kind.equals("PUSH") || kind.equals("STOP") ? informed : NODES;
    }
    return new Finish(new ShownCurve(points, List.of(mode), ""), words.get(1));
  }
}
