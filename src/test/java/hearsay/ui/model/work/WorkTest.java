package hearsay.ui.model.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Attempts are written as in [SampleAttempts], the oldest first.
class WorkTest {
  private static Work after(String attempts) {
    var work = new StudentWork();
    for (var pages : attempts.split(" ", -1)) {
      work.add(SampleAttempts.of("a", pages, work.nextMillis()));
    }
    return work.get();
  }

  @ParameterizedTest
  @CsvSource({
    "cwww cccw, 3, 4",
    "cccw cwww, 3, 4",
    "cccw cw, 1, 2",
    "rch, 2, 2",
    "cw -c, 1, 2",
    "cw cc., 1, 2"
  })
  void bestScoreIsThatOfAWholeFinishedAttemptWithTheLatestTotal(
      String attempts, int points, int total) {
    assertThat(after(attempts).bestScore("a")).contains(new Entry.Score("a", points, total));
  }

  @ParameterizedTest
  @CsvSource({
    "rcc, true, []",
    "cc cw, true, []",
    "cwsh, false, '[2, 3, 4]'",
    "cww -cw, false, [3]",
    "cww -cw --c, true, []",
    "cww -c., false, '[2, 3]'",
    "cww -cw wcc, false, [1]",
    "cww c., false, []"
  })
  void onlyMissedPagesAreAskedAgainUntilEachIsRight(
      String attempts, boolean isPassed, String missed) {
    var work = after(attempts);

    assertThat(work.hasPassed("a")).isEqualTo(isPassed);
    assertThat(work.toReview("a").map(SavedAttempt::missedPages).orElse(List.of()))
        .hasToString(missed);
  }

  @Test
  void attemptIsHandedInUnlessAnotherContinuesIt() {
    var work = after("c. cw. cc. cww -cc");

    assertThat(work.distinctAnswered())
        .extracting(it -> it.answers("").pages().size() + " pages, missed " + it.missedPages())
        .containsExactly("3 pages, missed [2, 3]", "2 pages, missed []");
  }
}
