package hearsay.lab;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.crdt.CounterRule;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.trace.LatestNews;
import org.junit.jupiter.api.Test;

class CostTextTest {
  @Test
  void timeThatBusyNodesTookIsToldButNotThatOfAPause() {
    var busy = Story.of(CounterRule.PN, "n1", "n2").click("n1", 1);
    var paused = Story.of(CounterRule.PN, "n1", "n2").click("n1", 1);
    paused.happens(new JournalEvent.Paused()).happens(new JournalEvent.Resumed());

    assertThat(costAtASecondAnEntry(busy.tell("n1", "n2"))).contains("2.0 s");
    assertThat(costAtASecondAnEntry(paused.tell("n1", "n2"))).contains("3.0 s");
  }

  @Test
  void anotherPaceChangesNothingOfWhatIsOver() {
    var story = Story.of(CounterRule.PN, "n1", "n2").click("n1", 1).tell("n1", "n2");

    story.happens(new JournalEvent.PaceChanged(1, 0.0001));

    assertThat(costAtASecondAnEntry(story)).contains(", 2.0 s");
  }

  @Test
  void eachStretchCountsAtThePaceThatItHad() {
    var story = Story.of(CounterRule.PN, "n1", "n2").click("n1", 1);
    var frame = story.send("n1", "n2");

    // The millisecond of cluster time between two entries takes ten seconds from here on.
    story.happens(new JournalEvent.PaceChanged(1, 0.0001)).deliver(frame);

    assertThat(costAtASecondAnEntry(story)).contains(", 12.0 s");
  }

  private static String costAtASecondAnEntry(Story story) {
    var journal = story.spread(1_000);
    return CostText.of(LatestNews.before(journal, journal.end()).found(), journal.latest());
  }
}
