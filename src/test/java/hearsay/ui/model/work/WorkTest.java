package hearsay.ui.model.work;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.course.Course;
import java.util.List;
import java.util.stream.Stream;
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
    "cw -c, 2, 2",
    "cww -cw, 2, 3",
    "cww -c., 2, 3",
    "cw -w, 1, 2",
    "-c cw, 1, 2",
    "cm, 1, 2",
    "cm -h, 2, 2",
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
    "cww c., false, []",
    "cm, false, [2]",
    "m, false, [1]"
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

  @Test
  void repeatWithAMistakeDoesNotHideTheBetterAttemptAtTheSameVariant() {
    assertThat(after("ch cm").distinctAnswered())
        .extracting(it -> it.answers("").points())
        .contains(2);
  }

  /// Each problem is its time and `s` if it was solved unaided, or `m` after a mistake.
  private static List<Entry.Dated> problems(String results) {
    return Stream.of(results.split(" "))
        .map(it ->
            new Entry.Dated(
                it.charAt(0),
                new SavedProblem(
                    it, "merge", "easy", it, List.of("1"), it.endsWith("m"), it.endsWith("s"))))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"1s 3s, 2m, 2", "1s 3s, 4m, 2", "1s, 2s, 2", "1s 3m, 2m 4s, 1"})
  void fullRowOfProblemsOutlastsAMergeInEitherOrder(String home, String lab, int length) {
    var topic = Course.withId("merging").orElseThrow();

    assertThat(
            List.of(
                Work.NONE.with(problems(home)).with(problems(lab)),
                Work.NONE.with(problems(lab)).with(problems(home))))
        .extracting(it -> ProblemRows.length(it, topic))
        .containsOnly(length);
  }
}
