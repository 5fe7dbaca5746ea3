package hearsay.engine.node;

import static hearsay.engine.node.Nodes.INTERVAL;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;

class GossipRoundTest {
  private static final Percentage JITTER = Percentage.withPercentage(10);

  private final Outbox outbox = new Outbox();
  private final AntiEntropyRound round = new AntiEntropyRound(INTERVAL, new Random(1), outbox, 0);

  @Test
  void whileAllIsEqualTheIntervalDoublesUpToTenfold() {
    var factors = new int[] {1, 2, 4, 8, 10, 10};

    for (int factor : factors) {
      long nowNanos = round.nextNanos();
      round.begin(nowNanos);
      assertThat(round.nextNanos() - nowNanos).isCloseTo(factor * INTERVAL, JITTER);
    }
  }

  @Test
  void aDisturbanceBringsTheNextRoundWithinOneInterval() {
    backOff();
    long nowNanos = round.nextNanos() - 9 * INTERVAL;

    round.resetBackoff(nowNanos);

    assertThat(outbox.drain())
        .containsExactly(
            new Effect.Publish(new NodeObservation.RoundRescheduled(round.nextNanos())));
    assertThat(round.nextNanos() - nowNanos).isCloseTo(INTERVAL, JITTER);
    assertThat(round.isAtMaxBackoff()).isFalse();
  }

  @Test
  void aDisturbanceNeverPutsARoundOff() {
    backOff();
    long dueNanos = round.nextNanos();

    round.resetBackoff(dueNanos - 1);

    assertThat(outbox.drain()).isEmpty();
    assertThat(round.nextNanos()).isEqualTo(dueNanos);
  }

  @Test
  void aSteadyDisturbanceKeepsThePlainInterval() {
    for (int i = 0; i < 20; i++) {
      long nowNanos = round.nextNanos();
      round.begin(nowNanos);
      round.resetBackoff(nowNanos + INTERVAL / 2);
      assertThat(round.nextNanos() - nowNanos).isCloseTo(INTERVAL, JITTER);
    }
  }

  @Test
  void aNodeInAHurryWaitsAtMostAQuarterOfTheInterval() {
    backOff();
    long nowNanos = round.nextNanos() - INTERVAL;

    round.scheduleSoon(nowNanos);

    assertThat(round.nextNanos() - nowNanos).isBetween(0L, INTERVAL / 4);
  }

  @Test
  void everyFifthRoundProbes() {
    var probing =
        IntStream.rangeClosed(1, 20)
            .filter(i -> {
              round.begin(round.nextNanos());
              return round.isProbing();
            });

    assertThat(probing).containsExactly(5, 10, 15, 20);
  }

  private void backOff() {
    while (!round.isAtMaxBackoff()) {
      round.begin(round.nextNanos());
    }
  }
}
