package hearsay.journal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Clusters;
import hearsay.cluster.MemoryHost;
import hearsay.engine.crdt.Rule;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.StoryRecorder;
import hearsay.story.Story;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewcomerVerdictTest {
  private static ClusterSnapshot end(Rule rule, String steps) throws Exception {
    var base = Clusters.settings(1).withRule(rule).withHost(new MemoryHost());
    var story = Story.parse("nodes 2; manual off; crash discovery; " + steps);
    return StoryRecorder.record(story, base).journal().latest();
  }

  @ParameterizedTest
  @CsvSource({
    "PN, n1+1; join",
    "PN, join; n3+1",
    "PN, cut n1-n2; join; n3+1",
    "PN, gossip push; join; n1+1",
    "VERSIONED, n1+1; join",
    "VERSIONED, join; n1+1; n1+1; n3+1; n3-1",
    "VERSIONED, join; n1+1; n3+1",
    "VERSIONED, leave n2; join; n1+1; n3+1"
  })
  void aNewcomerThatDiffersIsBlamedOnItsMissingPeerList(Rule rule, String steps) throws Exception {
    var end = end(rule, steps);

    assertThat(Verdict.of(end)).isEqualTo(new Verdict.AwaitingPeers(List.of("n3")));
    assertThat(end.operations().lineages().lostByNode()).isEmpty();
  }

  @Test
  void aTieLosesAnUpdateOnceTheNewcomerHasItsPeers() throws Exception {
    var end = end(Rule.VERSIONED, "leave n2; join; n1+1; n3+1; restart discovery");

    assertThat(end.operations().lineages().lostByNode()).hasSize(1);
  }

  @Test
  void aPartitionOfTheOthersIsStillReported() throws Exception {
    assertThat(Verdict.of(end(Rule.PN, "cut n1-n2; join; n1+1")))
        .isInstanceOf(Verdict.Partitioned.class);
  }
}
