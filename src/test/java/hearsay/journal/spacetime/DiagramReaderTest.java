package hearsay.journal.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.story.Stories;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class DiagramReaderTest {
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void journalThatHasOnlyItsBaseIsReadToItsEnd() throws Exception {
    var base = Stories.record(Rule.PN, "n1+1").journal().latest();

    var index = DiagramReader.readAll(Journal.recorded(base, List.of()), Long.MAX_VALUE);

    assertThat(index.end()).isEqualTo(base.position());
  }
}
