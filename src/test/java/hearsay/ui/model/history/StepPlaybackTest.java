package hearsay.ui.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.merge.Merges;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepPlaybackTest {
  @Test
  void aStepThatWasPausedBeforeItSettledEndsAtThePause() {
    var events = new ArrayList<JournalEvent>();
    Merges.healAll(Merges.diverged()).entries().forEach(it -> events.add(it.event()));
    int healed = events.size();
    events.add(new JournalEvent.Paused());
    while (events.size() < healed + 600) {
      events.add(new JournalEvent.RoundStarted("n1", List.of("n2"), 0));
    }
    var entries = new ArrayList<JournalEntry>();
    events.forEach(
        it -> entries.add(new JournalEntry(entries.size(), 0, 100L * entries.size(), it)));
    var journal = Journal.recorded(ClusterSnapshot.EMPTY, entries);
    var playback = new Playback();
    playback.seek(journal, healed);
    var step = new StepPlayback(healed, Long.MAX_VALUE);

    for (int tenth = 0; tenth < 100; tenth++) {
      var _ = step.advance(playback, journal, 1e8);
    }

    assertThat(playback.snapshot().position()).isLessThan(journal.end());
    assertThat(step.isOver()).isTrue();
  }
}
