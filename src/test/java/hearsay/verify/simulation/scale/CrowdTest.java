package hearsay.verify.simulation.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CrowdTest {
  private static final Workers ONE_BY_ONE = tasks -> tasks.forEach(Runnable::run);

  private static final Workers BACKWARDS =
      tasks -> {
        var reversed = new ArrayList<>(tasks);
        Collections.reverse(reversed);
        reversed.forEach(Runnable::run);
      };

  @Test
  void aFloodReachesAllAndLeavesATree() {
    var crowd = new ScaleSimulation(1_000, 4, 1, ONE_BY_ONE);

    var first = crowd.broadcast(heard -> {});
    var next = crowd.broadcast(heard -> {});

    assertThat(first.reached()).isEqualTo(1_000);
    assertThat(first.lastHop()).isEqualTo(5);
    assertThat(first.redundancy()).isBetween(5.5, 6.1);
    assertThat(next.reached()).isEqualTo(1_000);
    assertThat(next.redundancy()).isLessThan(0.01);
  }

  @Test
  @Tag("long")
  void theSameSeedGivesTheSameFiguresWhoeverWorksFirst() {
    int nodes = Shard.MAX_NODES + 1_000;

    var one = new ScaleSimulation(nodes, 4, 7, ONE_BY_ONE).broadcast(heard -> {});
    var other = new ScaleSimulation(nodes, 4, 7, BACKWARDS).broadcast(heard -> {});

    assertThat(other).isEqualTo(one);
  }

  @Test
  void whoWasKilledHearsNothingAndTheOthersHearInTheEnd() {
    var crowd = new ScaleSimulation(300, 18, 1, ONE_BY_ONE);
    crowd.broadcast(heard -> {});

    crowd.kill(150);
    crowd.broadcast(heard -> {});
    var repaired = crowd.repair(60_000_000_000L);

    assertThat(repaired.nodes()).isEqualTo(150);
    assertThat(repaired.reached()).isEqualTo(150);
  }

  @Test
  void everybodyKnowsAFewOthersWhoKnowThemToo() {
    var acquaintances = new PeerGraph(100, 4, new SplittableRandom(1));

    for (int node = 0; node < 100; node++) {
      int self = node;
      assertThat(acquaintances.of(node)).hasSizeBetween(5, 8).doesNotContain(self);
      assertThat(IntStream.of(acquaintances.of(node)))
          .allMatch(other -> IntStream.of(acquaintances.of(other)).anyMatch(i -> i == self));
    }
  }
}
