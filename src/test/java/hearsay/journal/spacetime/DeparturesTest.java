package hearsay.journal.spacetime;

import static hearsay.base.text.Wording.EVENTS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeparturesTest {
  private static final String ADA = "127.0.0.1:7001";
  private static final Link OUT = new Link("n1", ADA);
  private static final Link IN = new Link(ADA, "n1");

  private final Story story = Story.of(Rule.PN, "n1", "n2");

  @BeforeEach
  void adaSpeaks() {
    var actor = new ActorId("ada", 1);
    story
        .happens(
            new JournalEvent.NodeStarted(
                ADA, PeerAddress.parse(ADA), actor, PnCounter.empty(), true))
        .heal("n1", ADA)
        .heal(ADA, "n1")
        .happens(new JournalEvent.SocketOpened(OUT, 1, 7000))
        .happens(new JournalEvent.SocketOpened(IN, 2, 7001))
        .deliver(
            story.send(ADA, "n1", new Message.Digest(StateDigest.of(actor, PnCounter.empty()))));
  }

  @Test
  void theLineOfAForeignNodeEndsWithItsLastSocketAndGoesOnWhenItIsBack() {
    story.happens(new JournalEvent.SocketClosed(OUT, 1, Detail.literal("reset")));
    assertThat(marksOfAda()).containsExactly(EVENTS.text("mark.started"));

    story.happens(new JournalEvent.SocketClosed(IN, 2, Detail.literal("reset")));
    assertThat(marksOfAda()).containsExactly(EVENTS.text("mark.started"), EVENTS.text("mark.gone"));

    story.happens(new JournalEvent.SocketOpened(IN, 3, 7002));
    assertThat(index().lifetimes().of(ADA))
        .extracting(Interval::isOpen)
        .containsExactly(false, true);
  }

  @Test
  void whoIsOnlyCutOffIsNotGone() {
    story
        .happens(new JournalEvent.SocketClosed(OUT, 1, Detail.of("cut")))
        .happens(new JournalEvent.SocketClosed(IN, 2, Detail.of("closed.by_peer")))
        .cut("n1", ADA);

    assertThat(marksOfAda()).containsExactly(EVENTS.text("mark.started"));
  }

  private List<String> marksOfAda() {
    var marks = new ArrayList<NodeMark>();
    index().marks(0, Long.MAX_VALUE, marks::add);
    return marks.stream().filter(mark -> mark.node().equals(ADA)).map(NodeMark::text).toList();
  }

  private DiagramIndex index() {
    var entries = story.entries();
    var index =
        new DiagramIndex(
            ClusterSnapshot.EMPTY,
            at -> ClusterFold.apply(ClusterSnapshot.EMPTY, entries.subList(0, (int) at)));
    entries.forEach(index::add);
    return index;
  }
}
