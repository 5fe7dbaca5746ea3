package hearsay.journal.series;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuickRunTest {
  private static final JournalEvent SLOW = new JournalEvent.PaceChanged(1_200_000_000, 0.03);

  private final Story story = Story.of(Rule.PN, "n1", "n2");
  private final long start = story.entries().size();

  @Test
  void onlyThePaceOfTheChangesCountsAndACutIsOneOfThem() {
    story.happens(SLOW).happens(new JournalEvent.PaceChanged(0, 1));

    story.click("n1", 1).tell("n1", "n2").cut("n1", "n2").happens(SLOW);
    assertThat(changes()).hasSize(3);

    story.click("n1", 1);
    assertThat(changes()).isEmpty();
  }

  @Test
  void manyClicksArePlayedAsTheyHappened() {
    for (int i = 0; i < 10; i++) {
      story.click("n1", 1);
    }
    assertThat(changes()).hasSize(10);

    story.click("n1", 1);
    assertThat(changes()).isEmpty();
  }

  private List<Long> changes() {
    return QuickRun.changes(story.spread(1), start, story.entries().size());
  }
}
