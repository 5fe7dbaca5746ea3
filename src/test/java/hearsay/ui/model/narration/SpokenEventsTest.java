package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent.FrameLost;
import hearsay.journal.landing.LandingFinder;
import org.junit.jupiter.api.Test;

class SpokenEventsTest {
  @Test
  void onlyTheLossOfAMessageThatWouldHaveLandedIsSpoken() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2", "n3").click("n1", 1);
    var news = story.send("n1", "n2");
    var journal = story.lose(news).lose(story.send("n3", "n2")).spread(1);
    var now = journal.latest();

    var spoken =
        SpokenEvents.withoutRoutine(
            journal.read(0, 100), () -> new LandingFinder().at(journal, now, now.atNanos(), false));

    assertThat(spoken)
        .map(JournalEntry::event)
        .filteredOn(FrameLost.class::isInstance)
        .map(it -> ((FrameLost) it).frame())
        .containsExactly(news);
  }
}
