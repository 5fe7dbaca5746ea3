package hearsay.ui.graph.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanChangesTest {
  @ParameterizedTest
  @CsvSource({"0, 0, false", "5, 0, true", "0, 5, true"})
  void anotherPaceRewritesTheDelaysOnLinks(long latency, long jitter, boolean isDrawnAnew) {
    var story = Story.of(Rule.PN, "n1", "n2");
    var slow = new LinkFaults(false, latency, jitter, 0, 0, 0);
    var before =
        story.happens(new JournalEvent.LinkFaultsChanged(new Link("n1", "n2"), slow)).snapshot();

    story.happens(new JournalEvent.PaceChanged(400_000_000, 0.1));

    assertThat(LayoutChanges.differImplicitly(before, story.snapshot())).isEqualTo(isDrawnAnew);
  }
}
