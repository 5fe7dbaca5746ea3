package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Wording;
import hearsay.cluster.Cluster;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.Story;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.spread.LatestUpdates;
import hearsay.run.PlayedStory;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.counter.CounterClaim;
import hearsay.ui.model.narration.spread.SpreadNarrator;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Anti-entropy races the broadcast tree, and its repairs must not be told as part of the
/// broadcast.
class TreeNarrationTest {
  @Tag("long")
  @ParameterizedTest
  @CsvSource({"50, 1", "30, 3"})
  void theOriginTellsOnlyThoseThatItPushesTo(int nodes, int fanout) throws IOException {
    for (int seed = 1; seed <= 2; seed++) {
      var host = new MemoryHost(seed);
      var gossip = new GossipSettings(fanout, 100, 3);
      var settings = new ClusterSettings(nodes, Rule.PN, Topology.MESH, 200_000_000, seed);
      try (var cluster = Cluster.start(settings.withGossip(gossip).withHost(host))) {
        var journal = cluster.journal();
        host.scheduler().await(() -> false, Duration.ofSeconds(3));
        long begin = journal.end();
        StepRunner.perform(cluster, new Step.Operate("n1", 1));
        assertThat(host.scheduler().await(() -> journal.latest().isAgreed(), Duration.ofMinutes(5)))
            .isTrue();

        var line =
            (ClusterClaim.Narrated)
                StatusFollower.at(journal, journal.end(), Optional.empty()).line().orElseThrow();

        var spread = line.updates().getFirst();
        var pushedTo =
            journal.read(begin, Integer.MAX_VALUE).stream()
                .flatMap(it ->
                    it.event() instanceof JournalEvent.FrameSent sent
                        ? Stream.of(sent)
                        : Stream.empty())
                .filter(it -> it.link().from().equals("n1"))
                .filter(it -> it.message().kind() == MessageKind.DELTA)
                .map(it -> it.link().to())
                .toList();
        assertThat(spread.directTargets()).as("seed %d", seed).isNotEmpty().isSubsetOf(pushedTo);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"PN", "VERSIONED"})
  void aNodeThatTheBroadcastMissedIsSaidToBeRepaired(Rule rule) {
    var journal = PlayedStory.of(rule, "nodes 2; manual off; cut n1-n2; n1+1; heal everything");
    var updates = LatestUpdates.before(journal, journal.end()).spreads();

    assertThat(SpreadNarrator.of(updates, journal.latest()).text())
        .isEqualTo(
            Wording.LAB.text("story.reached", "n1", "n2", 0, 1)
                + Wording.LAB.text(
                    rule == Rule.VERSIONED ? "story.repaired.pull" : "story.repaired", "n2"));
  }

  @Test
  void theOriginIsNotSaidToBeTellingANodeWhosePushWasLost() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2", "n3").click("n1", 1);
    story.lose(story.send("n1", "n3")).send("n1", "n2");

    var firstClause = UpdateSummaryTest.told(story).split(";", -1)[0];
    assertThat(firstClause).isEqualTo(Wording.LAB.text("story.tells", "n1", "n2", 0));
  }

  @Test
  void theFirstReceiverIsNotSaidToPassOnWhatOthersNowSpread() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3", "n4", "n5").click("n1", 1);
    story.tell("n1", "n2").tell("n2", "n3").tell("n3", "n4").send("n4", "n5");

    assertThat(UpdateSummaryTest.told(story))
        .isEqualTo(Wording.LAB.text("story.reaching", "n1", 3, 4));
  }

  @Test
  void aNodeThatHeardLateFromTheOriginDidNotReceiveItFirst() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3", "n4", "n5").click("n1", 1);
    var slow = story.send("n1", "n5");
    story.tell("n1", "n2").tell("n2", "n3").tell("n3", "n4").deliver(slow);

    assertThat(UpdateSummaryTest.told(story))
        .isEqualTo(
            Wording.LAB.text("story.reached", "n1", "", 4, 3)
                + Wording.LAB.text("story.reached.more", "n2"));
  }

  @Test
  void anUpdateThatSpreadInRoundsIsNotToldAsABroadcast() {
    var journal = PlayedStory.of("nodes 3; gossip push; manual off; n1+1; gossip tree");

    assertThat(StatusFollower.at(journal, journal.end(), Optional.empty()).line())
        .containsInstanceOf(CounterClaim.Explained.class);
  }
}
