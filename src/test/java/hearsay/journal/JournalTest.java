package hearsay.journal;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JournalTest {
  private static final JournalEvent ANYTHING =
      new JournalEvent.Warned("n1", Detail.literal("anything"));

  private final AtomicLong clock = new AtomicLong();

  private static Journal journalOf(Story story, int capacity) {
    var clock = new AtomicLong();
    var journal = new Journal(() -> clock.getAndAdd(1_000_000), capacity);
    story.entries().forEach(entry -> journal.append(entry.event()));
    return journal;
  }

  @Test
  void entriesGetPositionsWithoutGapsAndAreReadInOrder() {
    var journal = new Journal(clock::incrementAndGet, 10_000);

    for (int i = 0; i < 3_000; i++) {
      assertThat(journal.append(ANYTHING)).isEqualTo(i);
    }

    assertThat(journal.end()).isEqualTo(3_000);
    assertThat(journal.read(1_000, 100))
        .extracting(JournalEntry::position)
        .containsExactlyElementsOf(IntStream.range(1_000, 1_100).mapToObj(i -> (long) i).toList());
    assertThat(journal.read(2_990, 100)).hasSize(10);
    assertThat(journal.read(3_000, 100)).isEmpty();
    assertThat(journal.read(9_000, 100)).isEmpty();
  }

  @Test
  void aSealedJournalKeepsItsEntriesAndIgnoresLaterEvents() {
    var journal = new Journal(clock::incrementAndGet, 10_000);
    journal.append(ANYTHING);

    journal.seal();
    journal.append(new JournalEvent.Paused());
    journal.appendTogether(List.of(ANYTHING, new JournalEvent.Paused()));

    assertThat(journal.read(0, 10)).extracting(JournalEntry::event).containsExactly(ANYTHING);
    assertThat(journal.latest().position()).isOne();
    assertThat(journal.latest().isPaused()).isFalse();
  }

  @Test
  void timeNeverRunsBackwardsInTheJournal() {
    var times = List.of(5L, 9L, 7L, 10L).iterator();
    var journal = new Journal(times::next, 10);

    for (int i = 0; i < 4; i++) {
      journal.append(ANYTHING);
    }

    assertThat(journal.read(0, 9))
        .extracting(JournalEntry::atNanos)
        .containsExactly(5L, 9L, 9L, 10L);
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @CsvSource({"PN,5", "VERSIONED,6"})
  void foldingOneByOneEqualsFoldingAllAtOnce(Rule rule, long seed) {
    var story = RandomStory.of(rule, seed, 2_000);

    var snapshot = ClusterSnapshot.EMPTY;
    for (var entry : story.entries()) {
      snapshot = ClusterFold.apply(snapshot, entry);
    }

    assertThat(snapshot).as("seed %d", seed).isEqualTo(story.snapshot());
  }

  @Test
  void aSnapshotStaysAsItIsWhileTheJournalGoesOn() {
    var story = RandomStory.of(Rule.PN, 7, 3_000);
    var journal = journalOf(story, 100_000);
    var before = journal.latest();
    var textBefore = before.toString();

    story.entries().forEach(entry -> journal.append(entry.event()));
    var after = journal.latest();

    assertThat(before).hasToString(textBefore);
    assertThat(after.position()).isEqualTo(2 * before.position());
  }

  @ParameterizedTest(name = "looked at: {0}")
  @ValueSource(booleans = {true, false})
  @Tag("long")
  void aFullJournalForgetsTheOldestEntriesAndStillShowsEveryPositionItKeeps(boolean isLookedAt) {
    var story = RandomStory.of(Rule.PN, 8, 8_000);
    var fresh = new FreshFold(story.entries());
    var journal = new Journal(clock(), 2_048);
    for (var entry : story.entries()) {
      journal.append(entry.event());
      if (isLookedAt && entry.position() % 100 == 0) {
        journal.latest();
      }
    }

    assertThat(journal.end() - journal.begin()).isBetween(2_048L, 3_072L);
    for (long position = journal.begin(); position <= journal.end(); position += 311) {
      assertThat(journal.snapshotAt(position)).isEqualTo(fresh.at(position));
    }
    assertThat(journal.snapshotAt(0)).isEqualTo(fresh.at(journal.begin()));
    assertThat(journal.snapshotAt(Long.MAX_VALUE)).isEqualTo(fresh.at(journal.end()));
    assertThat(journal.read(0, 1))
        .extracting(JournalEntry::position)
        .containsExactly(journal.begin());
    assertThat(journal.latest()).isEqualTo(fresh.at(journal.end()));
    assertThat(journal.find(journal.begin())).contains(journal.entry(0));
    assertThat(journal.find(journal.begin() - 1)).isEmpty();
    assertThat(journal.find(journal.end())).isEmpty();
  }

  @Test
  void bigStatesFillAJournalBeforeManyEntriesDo() {
    var states = new ArrayList<PnCounter>();
    for (long i = 0; i < 200; i++) {
      states.add(PnCounter.of(new ActorId("n" + i, i), new Tally(1, 0)));
    }
    var state = states.stream().reduce(PnCounter.empty(), PnCounter::merge);
    long bytes = EntryWeight.BASE_BYTES + state.bytes();
    var journal = new Journal(new Journal.Context(clock(), Runnable::run), 100_000, 10_000 * bytes);

    for (int i = 0; i < 20_000; i++) {
      journal.append(new JournalEvent.OperationsApplied("n1", 1, 0, PnCounter.empty(), state));
    }

    assertThat(journal.end() - journal.begin()).isBetween(8_000L, 10_000L);
    assertThat(journal.latest().position()).isEqualTo(20_000);
  }

  @Test
  void whoAppendsLeavesItToTheHousekeeperToMakeRoomUntilThereIsFarTooMuch() {
    var chores = new ArrayDeque<Runnable>();
    var journal = new Journal(new Journal.Context(clock(), chores::add));

    append(journal, Journal.DEFAULT_CAPACITY + 10_000);
    var beginBefore = journal.begin();
    var told = chores.size();
    chores.remove().run();
    var beginAfter = journal.begin();
    append(journal, Journal.DEFAULT_CAPACITY);

    assertThat(told).as("chores for one lack of room").isEqualTo(1);
    assertThat(beginBefore).as("begin before the chore").isZero();
    assertThat(beginAfter).as("begin after it").isBetween(8_000L, 10_000L);
    assertThat(chores).as("told again").hasSize(1);
    assertThat(journal.end() - journal.begin())
        .as("entries kept if the housekeeper never comes")
        .isBetween(Journal.DEFAULT_CAPACITY * 5L / 4, Journal.DEFAULT_CAPACITY * 5L / 4 + 2_048);
    assertThat(journal.latest().position()).isEqualTo(journal.end());
  }

  private static void append(Journal journal, int entries) {
    for (int i = 0; i < entries; i++) {
      journal.append(new JournalEvent.Paused());
    }
  }

  private static LongSupplier clock() {
    var clock = new AtomicLong();
    return () -> clock.getAndAdd(1_000_000);
  }

  @Test
  void anEventThatCantBeFoldedHidesNothingThatComesAfterIt() {
    var journal = new Journal(() -> 0);
    Story.of(Rule.PN, "n1").entries().forEach(entry -> journal.append(entry.event()));
    var state = journal.latest().node("n1").orElseThrow().state();
    journal.append(new JournalEvent.OperationsApplied("n1", -1, 0, state, state));
    journal.append(new JournalEvent.Paused());

    assertThat(journal.latest().isPaused()).isTrue();
    assertThat(journal.latest().position()).isEqualTo(journal.end());
  }

  @Test
  void anyThreadMayAppendReadAndLook() throws InterruptedException {
    var journal = new Journal(System::nanoTime, 5_000);
    var failures = new ConcurrentLinkedQueue<Throwable>();
    int writers = 4;
    int each = 10_000;
    var written = new CountDownLatch(writers);
    var threads =
        IntStream.range(0, writers)
            .mapToObj(writer ->
                Thread.ofVirtual()
                    .unstarted(() -> {
                      for (int i = 0; i < each; i++) {
                        journal.append(ANYTHING);
                      }
                      written.countDown();
                    }))
            .toList();
    threads.forEach(thread -> thread.setUncaughtExceptionHandler((t, e) -> failures.add(e)));
    threads.forEach(Thread::start);

    while (written.getCount() > 0 && failures.isEmpty()) {
      assertThat(journal.latest().position()).isLessThanOrEqualTo(journal.end());
      var entries = journal.read(journal.end() - 10, 10);
      for (int i = 1; i < entries.size(); i++) {
        assertThat(entries.get(i).position()).isEqualTo(entries.get(i - 1).position() + 1);
      }
    }

    assertThat(written.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(failures).isEmpty();
    assertThat(journal.latest().position()).isEqualTo((long) writers * each);
  }
}
