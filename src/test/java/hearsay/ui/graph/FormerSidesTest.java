package hearsay.ui.graph;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The sides of a healed partition are drawn only while they describe the cluster.
class FormerSidesTest {
  private final GraphWorld healed =
      GraphWorld.mesh(2).split(1).click("n1").heal("n1", "n2").heal("n2", "n1");

  @Test
  void theyStayWhileTheNodesRepairTheirDifferences() {
    assertThat(healed.snapshot().sides()).hasSize(2);
  }

  @Test
  void theyGoInManualMode() {
    assertThat(after(new JournalEvent.DeliveryChanged(true)).sides()).hasSize(1);
  }

  @Test
  void theyGoWhenANodeIsOnNeitherSide() {
    var three = GraphWorld.mesh(3).entriesSince(0);

    var grown = after(three.get(3).event(), three.get(4).event());

    assertThat(grown.running()).hasSize(3);
    assertThat(grown.groups()).hasSize(1);
    assertThat(grown.sides()).hasSize(1);
  }

  private ClusterSnapshot after(JournalEvent... events) {
    var journal = new Journal(() -> 0);
    healed.entriesSince(0).forEach(entry -> journal.append(entry.event()));
    Stream.of(events).forEach(journal::append);
    return journal.latest();
  }
}
