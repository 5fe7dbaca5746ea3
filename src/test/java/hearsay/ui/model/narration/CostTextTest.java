package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.Story;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.spread.LatestUpdates;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.narration.spread.CostText;
import java.io.IOException;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CostTextTest {
  @Test
  void timeThatBusyNodesTookIsToldButNotThatOfAPause() {
    var busy = Story.of(Rule.PN, "n1", "n2").click("n1", 1);
    var paused = Story.of(Rule.PN, "n1", "n2").click("n1", 1);
    paused.happens(new JournalEvent.Paused()).happens(new JournalEvent.Resumed());

    assertThat(costAtASecondAnEntry(busy.tell("n1", "n2"))).contains("2.0 s");
    assertThat(costAtASecondAnEntry(paused.tell("n1", "n2"))).contains("3.0 s");
  }

  @Test
  void anotherPaceChangesNothingOfWhatIsOver() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1).tell("n1", "n2");

    story.happens(new JournalEvent.PaceChanged(1, 0.0001));

    assertThat(costAtASecondAnEntry(story)).contains(", 2.0 s");
  }

  @Test
  void eachStretchCountsAtThePaceThatItHad() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1);
    var frame = story.send("n1", "n2");

    // The millisecond of cluster time between two entries takes ten seconds from here on.
    story.happens(new JournalEvent.PaceChanged(1, 0.0001)).deliver(frame);

    assertThat(costAtASecondAnEntry(story)).contains(", 12.0 s");
  }

  @Test
  void framesThatWereLostAreNamed() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1);

    story.lose(story.send("n1", "n2")).tell("n1", "n2");

    assertThat(costAtASecondAnEntry(story))
        .containsPattern(LAB.pattern("cost", ANY, 1, ANY, 2, ANY, ANY))
        .matches(LAB.pattern("cost.lost", ANY, 1));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 5_000_000})
  void whatTheNetworkDoublesTeachesNothing(long hopNanos) throws IOException {
    var rarely = GossipSettings.withInterval(10_000_000_000L);
    try (var lab =
        new PulsedLab(
            new ClusterSettings(2, Rule.PN, Topology.MESH, hopNanos, 1).withGossip(rarely))) {
      var twice = new LinkFaults(false, 0, 0, 0, 1, 0);
      lab.model().cluster().linkEditor().setFaults(Map.of(new Link("n1", "n2"), twice));

      lab.model().operations().operate("n1", 1);

      var cost = lab.model().status().costProperty();
      lab.until(() -> !cost.get().text().isEmpty());
      assertThat(cost.get().text())
          .matches(words ->
              IntStream.range(2, 20)
                  .anyMatch(messages ->
                      words.matches(
                          LAB.pattern("cost", 2, 1, ANY, messages, ANY, "@")
                              .replace("@", "\\E[5-9][0-9]\\Q"))));
    }
  }

  @Test
  void aLinkRemembersHowLongFramesTookAtAnotherPace() {
    var story = Story.of(Rule.PN, "n1", "n2");

    story.happens(new JournalEvent.PaceChanged(1, 0.001)).tell("n1", "n2");
    story.happens(new JournalEvent.PaceChanged(0, 1)).tell("n1", "n2");

    var took = story.snapshot().links().get(new Link("n1", "n2")).traffic().latency();
    assertThat(took.maxNanos()).isPositive().isEqualTo(1_000 * took.minNanos());
  }

  private static String costAtASecondAnEntry(Story story) {
    var journal = story.spread(1_000);
    return CostText.of(LatestUpdates.before(journal, journal.end()).spreads(), journal.latest())
        .text();
  }

  @Test
  void whatReachedNobodyIsNotSaidToHaveReachedAll() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1);

    story.lose(story.send("n1", "n2")).remove("n2");

    assertThat(CostText.of(UpdateSummaryTest.news(story), story.snapshot()).text()).isEmpty();
  }

  @Test
  void whatIsRepeatedLaterCostsNothing() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1).tell("n1", "n2");
    var cost = CostText.of(UpdateSummaryTest.news(story), story.snapshot()).text();
    for (int i = 0; i < 15; i++) {
      story.happens(new JournalEvent.Paused()).happens(new JournalEvent.Resumed());
    }

    story.tell("n1", "n2");

    assertThat(CostText.of(UpdateSummaryTest.news(story), story.snapshot()).text())
        .isEqualTo(cost)
        .containsPattern(LAB.pattern("cost", ANY, 1, ANY, 1, ANY, ANY));
  }
}
