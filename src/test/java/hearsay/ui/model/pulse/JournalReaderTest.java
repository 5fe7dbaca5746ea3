package hearsay.ui.model.pulse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.base.concurrent.Scheduler;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JournalReaderTest {
  @ParameterizedTest
  @ValueSource(ints = {5, 120})
  void eachReadingLeadsToJustAfterItsEntriesWhoeverFoldsThem(int nodes) {
    var names = IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toArray(String[]::new);
    var story = Story.of(Rule.PN, Set.of(), names);
    IntStream.range(0, 300).forEach(click -> story.click(names[click % nodes], 1));
    var toCome = story.entries().iterator();
    var journal = new Journal(() -> 0);
    var read = new ArrayList<JournalEntry>();

    var reader = new JournalReader(Scheduler.SYSTEM);
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(1))
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          for (var i = 0; i < 7 && toCome.hasNext(); i++) {
            journal.append(toCome.next().event());
          }
          var reading = reader.read(journal);
          read.addAll(reading.fresh());
          assertThat(reading.snapshot().position()).isEqualTo(read.size());
          return read.size() == story.entries().size();
        });

    assertThat(read).isEqualTo(journal.read(0, Integer.MAX_VALUE));
  }
}
