package hearsay.lab;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.crdt.CounterRule;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import org.junit.jupiter.api.Test;

class JournalTimesTest {

  @Test
  void onlyWhatLiesBeforeAllThatIsKeptIsSaidToBeForgotten() {
    var whole = Story.of(CounterRule.PN, "n1", "n2").click("n1", 1).spread(1_000);
    long origin = JournalTimes.of(whole).originMillis();
    var rest = new JournalTimes(Journal.recorded(whole.snapshotAt(3), whole.read(3, 9)), origin);

    assertThat(rest.forgotten(origin + 2_999))
        .contains("That moment is forgotten: history begins at 0:03");
    assertThat(rest.forgotten(origin + 3_000)).isEmpty();
    assertThat(JournalTimes.of(whole).forgotten(origin - 1)).isEmpty();
  }
}
