package hearsay.verify.simulation.history;

import static hearsay.verify.simulation.history.Call.NEVER;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.verify.simulation.history.Call.Read;
import hearsay.verify.simulation.history.Call.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LinearizabilityCheckerTest {
  private static List<Call> conflict(Call... history) {
    return LinearizabilityChecker.findConflict(List.of(history));
  }

  private static void assertAllConflict(Call... history) {
    assertThat(conflict(history)).containsExactlyInAnyOrder(history);
  }

  @Test
  void rejectsAStaleRead() {
    assertAllConflict(new Write(0, 1, 1), new Read(2, 3, 0));
  }

  @Test
  void rejectsANewValueFollowedByAnOldOne() {
    assertAllConflict(new Write(0, NEVER, -1), new Read(1, 2, -1), new Read(3, 4, 0));
  }

  @Test
  void rejectsConcurrentReadsThatEachSeeADifferentWrite() {
    assertAllConflict(new Write(0, 9, 1), new Write(0, 9, 8), new Read(0, 9, 1), new Read(0, 9, 8));
  }

  @Test
  void rejectsAWriteThatIsCountedTwice() {
    assertThat(conflict(new Write(0, 1, 1), new Read(2, 3, 2))).containsExactly(new Read(2, 3, 2));
  }

  @Test
  void acceptsUnknownWritesThatTakeEffectLateOrNever() {
    var late = new Write(0, NEVER, 1);
    var lost = new Write(0, NEVER, 2);

    assertThat(conflict(late, lost, new Read(1, 2, 0), new Read(3, 4, 1))).isEmpty();
  }

  @Test
  void agreesWithAnExhaustiveSearch() {
    int accepted = 0;
    for (int seed = 0; seed < 2_000; seed++) {
      var history = randomHistory(new SplittableRandom(seed));
      boolean isLinearizable = hasValidOrder(history, 0);

      assertThat(LinearizabilityChecker.findConflict(history).isEmpty())
          .as("seed %d", seed)
          .isEqualTo(isLinearizable);
      accepted += isLinearizable ? 1 : 0;
    }
    assertThat(accepted).isBetween(100, 1_900);
  }

  private static List<Call> randomHistory(SplittableRandom random) {
    var history = new ArrayList<Call>();
    for (long amount : List.of(1, -2, 4)) {
      int write = random.nextInt(6);
      int read = random.nextInt(6);
      history.add(new Write(write, write + random.nextLong(8), amount));
      history.add(new Read(read, read + random.nextLong(8), random.nextInt(-2, 7)));
    }
    return history;
  }

  private static boolean hasValidOrder(List<Call> calls, long value) {
    for (var next : calls) {
      var rest = new ArrayList<>(calls);
      rest.remove(next);
      if (rest.stream().noneMatch(other -> other.end() < next.start())
          && switch (next) {
            case Write write -> hasValidOrder(rest, value + write.amount());
            case Read read -> read.value() == value && hasValidOrder(rest, value);
          }) {
        return true;
      }
    }
    return calls.isEmpty();
  }
}
