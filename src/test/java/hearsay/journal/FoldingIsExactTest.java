package hearsay.journal;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.engine.crdt.Rule;
import hearsay.journal.verdict.Explanation;
import hearsay.journal.verdict.Verdict;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The snapshot at any position is the one that a fresh fold gives, whoever asked for what before.
@Tag("long")
class FoldingIsExactTest {
  private static final int STEPS = 5_000;
  private static final int QUESTIONS = 25;

  @ParameterizedTest(name = "{0}, seed {1}")
  @CsvSource({"PN,21", "PN,22", "PN,23", "VERSIONED,24", "VERSIONED,25", "VERSIONED,26"})
  @Sweep.Sample(every = 3)
  void whileTheJournalGrowsAndForgets(Rule rule, long seed) {
    var entries = RandomStory.withStrangersAndForks(rule, seed, STEPS).entries();
    var fresh = new FreshFold(entries);
    var clock = new AtomicLong();
    var journal = new Journal(() -> clock.getAndAdd(1_000_000), 2_000);
    var random = new Random(seed);

    for (var entry : entries) {
      journal.append(entry.event());
      if (random.nextInt(STEPS / QUESTIONS) == 0) {
        check(journal, random.nextLong(journal.begin(), journal.end() + 1), fresh, seed);
      }
    }

    assertThat(journal.begin()).as("something was forgotten").isPositive();
    assertThat(journal.base()).isEqualTo(fresh.at(journal.begin()));
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @CsvSource({"PN,31", "PN,32", "VERSIONED,33", "VERSIONED,34"})
  @Sweep.Sample(every = 2)
  void inARecordingThatBeginsAnywhere(Rule rule, long seed) {
    var entries = RandomStory.withStrangersAndForks(rule, seed, STEPS).entries();
    var fresh = new FreshFold(entries);
    var random = new Random(seed);
    int first = random.nextInt(entries.size());
    var journal = Journal.recorded(fresh.at(first), entries.subList(first, entries.size()));

    for (int i = 0; i < QUESTIONS; i++) {
      check(journal, random.nextLong(first, journal.end() + 1), fresh, seed);
    }
  }

  private static void check(Journal journal, long position, FreshFold fresh, long seed) {
    var shown = journal.snapshotAt(position);

    var expected = fresh.at(position);
    assertThat(shown).as("seed %d, position %d", seed, position).isEqualTo(expected);
    assertThat(Verdict.of(shown)).isEqualTo(Verdict.of(expected));
    assertThat(Explanation.of(shown)).isEqualTo(Explanation.of(expected));
  }
}
