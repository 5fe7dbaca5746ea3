package hearsay.journal;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JournalCursorTest {
  /// Keeps what a reader is told, as a snapshot.
  private static final class Follower implements JournalCursor.Reader {
    private ClusterSnapshot known = ClusterSnapshot.EMPTY;
    private int beginnings;

    @Override
    public void begin(ClusterSnapshot base, long wallMillis) {
      known = base;
      beginnings++;
    }

    @Override
    public void accept(JournalEntry entry) {
      known = ClusterFold.apply(known, List.of(entry));
    }
  }

  private final Follower follower = new Follower();
  private final JournalCursor cursor = new JournalCursor(700, follower);

  /// However slowly it reads while the journal forgets what it has not seen.
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3})
  @Tag("long")
  @Sweep.Sample(every = 3)
  void aReaderAlwaysKnowsWhatTheJournalKnewAtItsPlace(long seed) {
    var random = new Random(seed);
    var story = RandomStory.of(Rule.PN, seed, 12_000);
    var journal = new Journal(() -> 0, 2_048);

    for (var entry : story.entries()) {
      journal.append(entry.event());
      if (random.nextInt(1_500) == 0) {
        cursor.advance(journal);
        var there = journal.snapshotAt(cursor.position());
        assertThat(cursor.position()).isEqualTo(follower.known.position());
        assertThat(follower.known.nodes()).as("seed %d", seed).isEqualTo(there.nodes());
        assertThat(follower.known.links()).as("seed %d", seed).isEqualTo(there.links());
      }
    }

    assertThat(follower.beginnings).as("it fell behind").isGreaterThan(1);
  }

  @Test
  void anotherJournalBeginsAnewAndAnEmptyOneNotYet() {
    var first = new Journal(() -> 0);
    var second = new Journal(() -> 0);
    first.append(new JournalEvent.Paused());
    cursor.advance(first);

    assertThat(cursor.advance(second)).isFalse();
    second.append(new JournalEvent.Resumed());

    assertThat(cursor.advance(second)).isTrue();
    assertThat(cursor.advance(second)).isFalse();
    assertThat(follower.beginnings).isEqualTo(2);
    assertThat(follower.known.isPaused()).isFalse();
  }
}
