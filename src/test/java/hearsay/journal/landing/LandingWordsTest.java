package hearsay.journal.landing;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.CustomJournal;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEvent;
import hearsay.story.Stories;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LandingWordsTest {
  private static List<String> words(Journal journal, long position) {
    var now = journal.snapshotAt(position);
    var landings = new LandingFinder().at(journal, now, now.atNanos(), false);
    return landings.ended().stream().map(LandingWords::of).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LWW                | n1+milk; n2+eggs; n2>n1           | + eggs, − milk
          LWW                | n1+milk; n2+eggs; n1>n2           | no change
          LWW                | n1+milk; n2+milk; n2>n1           | taken, same items
          LWW                | n1+milk; n1+eggs; n1+bread; n1>n2 | + milk, + eggs, …
          SIBLINGS           | n1+milk; n2+eggs; n1>n2           | 2 siblings
          SIBLINGS           | n1+milk; n1>n2; n1-milk; n1>n2    | − milk
          OR_SET             | n1+milk; n2+eggs; n1>n2           | + milk
          OR_SET             | n1+milk>m1; drop m1 to n2         | lost
          OPERATIONS_ARRIVAL | n1+1>m1; m1>n2; m1>n2             | delivered
          OPERATIONS_FIFO    | n1+1>m1; m1>n2; m1>n2             | duplicate discarded
          OPERATIONS_CAUSAL  | n1+1>m1; n1+2>m2; m2>n2           | buffered
          OPERATIONS_CAUSAL  | n1+1>m1; n1+2>m2; m2>n2; m1>n2    | delivered, 1 released
          """)
  void sayWhatTheReceiverDid(Rule rule, String story, String expected) throws Exception {
    var journal = Stories.record(rule, "nodes 2; " + story).journal();

    assertThat(words(journal, journal.end())).containsExactly(expected);
  }

  @Test
  void aRuleFileShowsItsValuesAndNoChangeWhereItFails() {
    var journal = CustomJournal.sample(Rule.CUSTOM_COUNTER).journal();

    assertThat(JournalPages.forward(journal, 0, journal.end()))
        .filteredOn(it -> it.event() instanceof JournalEvent.FrameDelivered)
        .flatMap(it -> words(journal, it.position() + 1))
        .containsExactly("0 → 10", "no change");
  }
}
