package hearsay.ui.graph.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import org.junit.jupiter.api.Test;

class CardConvergenceTest {
  @Test
  void convergenceIncludesExternalNodes() {
    var stranger = "127.0.0.1:9001";
    var actor = new ActorId("visitor", 1);
    var counted = PnCounter.empty().plus(actor, 7, 0);
    var story = Story.of(Rule.PN, "n1");
    story.happens(
        new JournalEvent.NodeStarted(
            stranger, PeerAddress.parse(stranger), actor, PnCounter.empty(), true));

    var frame = story.send(stranger, "n1", new Message.State(counted));
    assertThat(CardModels.isConverged(story.snapshot())).isFalse();

    assertThat(CardModels.isConverged(story.deliver(frame).snapshot())).isTrue();
  }
}
