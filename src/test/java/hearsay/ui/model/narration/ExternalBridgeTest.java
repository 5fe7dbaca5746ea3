package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.merge.Recovery;
import hearsay.journal.spread.LatestUpdates;
import hearsay.ui.model.narration.counter.Convergence;
import hearsay.ui.model.narration.spread.SpreadNarrator;
import org.junit.jupiter.api.Test;

/// The status of a partition that external nodes may bridge.
class ExternalBridgeTest {
  private static final String ADA = "127.0.0.1:9001";
  private static final String BOB = "127.0.0.1:9002";

  private final Story story = Story.of(Rule.PN, "n1", "n2").cut("n1", "n2").click("n1", 1);
  private int connections;

  @Test
  void partitionIsUncertainUntilBothDirectionsThroughTheExternalNodeAreCut() {
    join(ADA, "n1");
    story.heal("n2", ADA).heal(ADA, "n2");
    assertStatus("verdict.bridged");

    story.sever("n2", ADA);
    assertStatus("verdict.bridged");

    story.sever(ADA, "n2");
    assertStatus("verdict.partitioned");
  }

  @Test
  void partitionIsUncertainWhenEachSideHasItsOwnExternalNode() {
    join(ADA, "n1");
    assertStatus("verdict.partitioned");

    join(BOB, "n2");
    assertStatus("verdict.bridged");
  }

  @Test
  void narrationDoesNotCallTheOtherSideUnreachable() {
    join(ADA, "n1");
    join(BOB, "n2");
    story.click("n1", 1).send("n1", ADA);
    var journal = story.spread(1);
    var news = LatestUpdates.before(journal, journal.end()).spreads();

    assertThat(SpreadNarrator.of(news, story.snapshot()).text())
        .isEqualTo(LAB.text("story.tells", "n1", "guest", 0));
  }

  private void join(String external, String local) {
    var actor = new ActorId("guest", ++connections);
    var empty = PnCounter.empty();
    story.happens(
        new JournalEvent.NodeStarted(external, PeerAddress.parse(external), actor, empty, true));
    story.heal(local, external).heal(external, local);
    story.happens(new JournalEvent.SocketOpened(new Link(external, local), connections, 7000));
    story.deliver(story.send(external, local, new Message.Digest(StateDigest.of(actor, empty))));
  }

  private void assertStatus(String key) {
    var sides = LAB.text("verdict.side", "A", 1) + ", " + LAB.text("verdict.side", "B", 0);
    assertThat(Convergence.of(story.snapshot(), Recovery.NONE).wording().text())
        .isEqualTo(LAB.text(key, sides));
  }
}
