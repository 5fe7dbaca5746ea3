package hearsay.journal.export;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.file.SessionFixtures;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class GraphTextLabelTest {
  @Test
  void anEntityInANameIsEscaped() throws IOException {
    var story = Story.of(Rule.PN, "n1");
    story.happens(
        new JournalEvent.NodeStarted("x", null, new ActorId("a&lt;", 1), PnCounter.empty(), false));
    var dot = new StringBuilder();
    GraphExport.dot(SessionFixtures.journal(story.entries(), 1_000).latest(), dot);
    assertThat(dot).contains("label=\"a&amp;lt;");
  }
}
