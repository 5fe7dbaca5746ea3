package hearsay.verify.simulation.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScaleSweepTest {
  /// A million takes a minute and 6 GB: `-Dhearsay.scale.nodes=1000000`.
  private static final int NODES = Integer.getInteger("hearsay.scale.nodes", 3_000);

  private static List<ScalePoint> count(int least, int most) {
    var points = new ArrayList<ScalePoint>();
    ScaleSweep.between(least, most, 1)
        .run(tasks -> tasks.forEach(Runnable::run), points::add, progress -> {});
    return points;
  }

  @Test
  @Tag("long")
  void theFirstRumourFloodsAndTheNextTakesATree() {
    var point = count(NODES, NODES).getFirst();

    assertThat(point.matchesTheory(Dissemination.HEARSAY)).isTrue();
    assertThat(point.matchesTheory(Dissemination.PUSH_PULL)).isTrue();
    assertThat(point.matchesTheory(Dissemination.PULL)).isTrue();
    assertThat(point.messages(Dissemination.HEARSAY)).isCloseTo(ScalePoint.LINKS - 1, within(0.1));
    assertThat(point.nextDeltas()).isCloseTo(1, within(0.01));
  }

  @Test
  @Tag("long")
  void theSameSeedGivesTheSameFigures() {
    assertThat(count(10, 100)).isEqualTo(count(10, 100)).hasSize(3);
  }

  @Test
  void stepsLookEqualOnALogarithmicAxis() {
    assertThat(ScaleSweep.between(20, 1_000, 1).sizes()).containsExactly(20, 30, 100, 300, 1_000);
    assertThat(ScaleSweep.between(50, 50, 1).sizes()).containsExactly(50);
  }

  @ParameterizedTest
  @CsvSource({
    "PUSH, 1000000, 34.9",
    "PUSH_PULL, 1000000, 16.4",
    "HEARSAY, 1000000, 8.4",
    "PUSH, 1000, 18.1"
  })
  void theorySaysHowManyRoundsItTakes(Dissemination way, int nodes, double rounds) {
    assertThat(way.theory(nodes)).isCloseTo(rounds, within(0.1));
  }

  @Test
  void fewNodesAreReachedMoreOftenThanTheoryForManySays() {
    var point = count(10, 10).getFirst();

    assertThat(ScalePoint.blindTheory(10)).isCloseTo(0.61, within(0.01));
    assertThat(point.blindShare()).isBetween(0.7, 0.9);
  }

  @Test
  void theoryHoldsFromWhereNoLargerNumberContradictsIt() {
    var points = List.of(pushed(10, 0), pushed(100, 2), pushed(1_000, 0.5), pushed(10_000, -0.5));

    assertThat(ScalePoint.matchesTheoryFrom(points, Dissemination.PUSH)).hasValue(1_000);
    assertThat(ScalePoint.matchesTheoryFrom(points.subList(0, 2), Dissemination.PUSH)).isEmpty();
  }

  private static ScalePoint pushed(int nodes, double beyondTheory) {
    var rounds = Dissemination.PUSH.theory(nodes) + beyondTheory;
    return new ScalePoint(nodes, Map.of(Dissemination.PUSH, rounds), Map.of(), 1, 400, 0);
  }
}
