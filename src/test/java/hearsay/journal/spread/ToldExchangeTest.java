package hearsay.journal.spread;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Link;
import hearsay.story.Stories;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ToldExchangeTest {
  @Test
  @Tag("long")
  void followingTheJournalInEitherDirectionGivesWhatAJumpGives() throws Exception {
    var host = new MemoryHost();
    try (var cluster = Cluster.start(ClusterSettings.of(5).withHost(host))) {
      var journal = cluster.journal();
      host.scheduler().await(() -> journal.end() > 4 * ToldExchange.BLOCK, Duration.ofHours(1));
      var follower = new ToldExchange();

      for (long step = 1; step < 200; step++) {
        var now = journal.snapshotAt(100 + step * 131 % (journal.end() - 100));
        assertThat(follower.latest(journal, now))
            .isPresent()
            .isEqualTo(new ToldExchange().latest(journal, now));
      }
    }
  }

  @Test
  void ofOneRoundTheQuestionToANodeWithNewsIsTold() throws Exception {
    var journal = Stories.record(Rule.VERSIONED, "n3+1>m1; drop m1 to n1; round at n1").journal();
    var now = journal.latest();

    var told = new ToldExchange().at(journal, now, now.atNanos()).orElseThrow();

    assertThat(told.first().link()).isEqualTo(new Link("n1", "n3"));
  }
}
