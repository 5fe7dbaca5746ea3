package hearsay.cluster.link;

import static hearsay.base.text.Wording.CLUSTER;
import static hearsay.base.text.Wording.EVENT_TEXT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FaultsPreviewTest {
  private static final Link LINK = new Link("n1", "n2");
  private static final LinkFaults LATE = new LinkFaults(false, 200_000_000, 0, 0, 0, 0);

  private ClusterSnapshot now = mesh(3);

  private static ClusterSnapshot mesh(int nodes) {
    var names = new String[nodes];
    var snapshot =
        ClusterFold.apply(
            ClusterSnapshot.EMPTY,
            entry(new JournalEvent.ClusterStarted(Rule.PN, "mesh", 0, 1, false)));
    for (var i = 0; i < nodes; i++) {
      names[i] = "n" + (i + 1);
      snapshot =
          ClusterFold.apply(
              snapshot,
              entry(
                  new JournalEvent.NodeStarted(
                      names[i],
                      new PeerAddress("127.0.0.1", i + 1),
                      new ActorId(names[i], 1),
                      RecoveredState.empty(Rule.PN),
                      false)));
    }
    return ClusterFold.apply(
        snapshot,
        entry(new JournalEvent.TopologyChanged("mesh", Topology.MESH.links(List.of(names), 1))));
  }

  private static JournalEntry entry(JournalEvent event) {
    return new JournalEntry(0, 0, 0, event);
  }

  private FaultsPreview all(LinkFaults faults) {
    var wanted = new HashMap<Link, LinkFaults>();
    now.links().keySet().forEach(link -> wanted.put(link, faults));
    return FaultsPreview.of(now, wanted);
  }

  @Test
  void tellsWhatChangesFromWhatToWhat() {
    var preview = FaultsPreview.of(now, Map.of(LINK, LATE));

    assertThat(preview.caption())
        .isEqualTo("n1→n2: " + EVENT_TEXT.text("faults.late", EVENT_TEXT.text("millis", 200)));
    assertThat(preview.lines()).containsExactly("n1→n2: latency 0 ms → 200 ms");
  }

  @Test
  void tellsOfHowManyLinks() {
    now = ClusterFold.apply(now, entry(new JournalEvent.LinkFaultsChanged(LINK, LATE)));

    assertThat(all(LATE).lines()).containsExactly("5 of 6 directions: latency 0 ms → 200 ms");
    assertThat(all(LinkFaults.NONE).lines()).containsExactly("n1→n2: latency 200 ms → 0 ms");
  }

  @Test
  void tellsWhatChancesMean() {
    var preview = all(new LinkFaults(false, 0, 0, 0.2, 0.5, 1));

    assertThat(preview.lines())
        .containsExactly(
            "3 links: loss 0 % → 20 %, duplication 0 % → 50 %, reordering 0 % → 100 %",
            CLUSTER.text("effect.lost", EVENT_TEXT.text("share.most", 1, 5)),
            CLUSTER.text("effect.doubled", EVENT_TEXT.text("share.most", 1, 2)),
            CLUSTER.text("effect.overtaken", EVENT_TEXT.text("share.all")));
  }

  @Test
  void tellsTheGroupsThatResult() {
    var cut = new HashMap<Link, LinkFaults>();
    now.links().keySet().stream()
        .filter(link -> link.from().equals("n3") || link.to().equals("n3"))
        .forEach(link -> cut.put(link, LinkFaults.SEVERED));

    var preview = FaultsPreview.of(now, cut);

    assertThat(preview.lines())
        .containsExactly(
            "2 links: open → cut",
            CLUSTER.text("effect.cut"),
            CLUSTER.text("groups", "A: n3 | B: n1, n2"));
  }

  @Test
  void losingEveryFrameParts() {
    now = mesh(2);

    var preview = FaultsPreview.of(now, Map.of(LINK, new LinkFaults(false, 0, 0, 1, 0, 0)));

    assertThat(preview.lines())
        .contains(CLUSTER.text("effect.lost", EVENT_TEXT.text("share.all")))
        .last()
        .asString()
        .contains(CLUSTER.text("group.hears", "A", "n1", "B"));
  }

  @Test
  void healingJoins() {
    now = mesh(2);
    now =
        ClusterFold.apply(now, entry(new JournalEvent.LinkFaultsChanged(LINK, LinkFaults.SEVERED)));

    var preview = FaultsPreview.of(now, Map.of(LINK, LinkFaults.NONE));

    assertThat(preview.lines()).containsExactly("n1→n2: cut → open", CLUSTER.text("groups.one"));
  }

  @Test
  void countsTheFramesThatACutLoses() {
    now =
        ClusterFold.apply(
            now,
            entry(
                new JournalEvent.FrameSent(
                    new FrameKey(1, 1, 0), LINK, new Message.Prune(List.of()), 20)));

    var preview = FaultsPreview.of(now, Map.of(LINK, LinkFaults.SEVERED));

    assertThat(preview.lines()).contains(CLUSTER.text("effect.frames", 1));
  }

  @Test
  void sameFaultsAndUnknownLinksChangeNothing() {
    assertThat(all(LinkFaults.NONE))
        .isEqualTo(new FaultsPreview("", List.of(CLUSTER.text("preview.nothing"))));
    assertThat(FaultsPreview.of(now, Map.of(new Link("n1", "n9"), LATE)).caption()).isEmpty();
  }

  @Test
  void timesAreThoseThatAreSeen() {
    now = ClusterFold.apply(now, entry(new JournalEvent.PaceChanged(1_200_000_000, 0.1)));

    var preview = FaultsPreview.of(now, Map.of(LINK, LATE, LINK.reversed(), LATE));

    assertThat(preview.caption()).isEqualTo("n1–n2: " + EVENT_TEXT.text("faults.late", "2 s"));
  }
}
