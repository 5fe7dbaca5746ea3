package hearsay.cluster;

import static hearsay.base.text.Wording.VERDICT;
import static hearsay.cluster.Clusters.awaitConverged;
import static hearsay.cluster.Clusters.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.cluster.link.Partitions;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Tally;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The bug that a new incarnation prevents, on purpose.
class AmnesiaTest {
  private Cluster cluster;

  private void start(boolean isLogged) throws IOException {
    cluster = Cluster.start(Clusters.settings(3).withLog(isLogged));
    cluster.operate("n2", 5).join();
    awaitConverged(cluster, 5);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private ClusterSnapshot now() {
    return cluster.journal().latest();
  }

  private ActorId actor(String node) {
    return now().node(node).orElseThrow().actor();
  }

  @Test
  void whatAnAmnesiacNodeCountsIsHiddenByWhatItsPeersRemember() throws IOException {
    start(false);
    var before = actor("n2");
    cluster.setAmnesia(true);
    assertThat(now().environment().isAmnesiac()).isTrue();

    cluster.crash("n2");
    cluster.linkEditor().sever(Partitions.isolate("n2", cluster.links()).links());
    cluster.restart("n2");

    assertThat(actor("n2")).isEqualTo(before);
    assertThat(now().node("n2").orElseThrow().activity()).isEqualTo(Detail.of("card.forgot"));

    cluster.operate("n2", 3).join();
    cluster.linkEditor().healAll();

    var hidden = new Verdict.LostToAmnesia(Map.of("n2", new Tally(3, 0)), Map.of());
    eventually().untilAsserted(() -> assertThat(Verdict.of(now())).isEqualTo(hidden));
    assertThat(hidden.text()).isEqualTo(VERDICT.text("amnesia", "n2: +3"));
  }

  @Test
  void whoKeepsALogForgetsNothing() throws IOException {
    start(true);
    cluster.setAmnesia(true);

    cluster.crash("n2");
    cluster.restart("n2");
    cluster.operate("n2", 3).join();

    awaitConverged(cluster, 8);
  }

  @Test
  void cureComesWithTheNextRestart() throws IOException {
    start(false);
    cluster.setAmnesia(true);
    cluster.setAmnesia(false);
    var before = actor("n2");

    cluster.crash("n2");
    cluster.restart("n2");

    assertThat(actor("n2")).isNotEqualTo(before);
    assertThat(now().environment().isAmnesiac()).isFalse();
  }
}
