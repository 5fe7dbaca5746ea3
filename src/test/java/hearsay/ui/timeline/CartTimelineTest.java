package hearsay.ui.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.CartJournal;
import hearsay.journal.event.JournalEvent;
import org.junit.jupiter.api.Test;

class CartTimelineTest {
  @Test
  void scrubberMarksUpdatesAndClockChanges() {
    var story = new CartJournal(Rule.LWW, "n1", "n2").play("n1+milk");
    story.happens(new JournalEvent.ClockChanged("n2", 10_000)).play("n1-milk");
    var marks = new ScrubberMarks();

    marks.read(story.journal());

    assertThat(marks.marks())
        .extracting(ScrubberMarks.Mark::kind)
        .containsExactly(
            ScrubberMarks.Kind.OPERATION, ScrubberMarks.Kind.CLOCK, ScrubberMarks.Kind.OPERATION);
  }
}
