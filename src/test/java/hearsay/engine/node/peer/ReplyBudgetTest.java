package hearsay.engine.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.PnCounterBuilder;
import hearsay.engine.node.Nodes;
import hearsay.engine.protocol.Message;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplyBudgetTest {
  @Test
  void echoCountsAlthoughANewerChallengeIsOnItsWay() {
    var entries = new PnCounterBuilder(5_000);
    IntStream.range(0, 5_000).forEach(i -> entries.add(new ActorId("a", i), 1, 0));
    var state = entries.build();
    var budget = new ReplyBudget(Nodes.INTERVAL, new Random(1));
    var peer = new Peer(Nodes.address(2), Provenance.CLAIMED);
    var everything = new Message.Request(null, null, PnCounter.empty());

    var first = budget.grant(peer, everything, state, 0);
    var second = budget.grant(peer, everything, state, Nodes.INTERVAL);
    var rest =
        budget.grant(peer, new Message.Request(null, null, first), state, 2 * Nodes.INTERVAL);

    assertThat(second).isNotEqualTo(first);
    assertThat(rest.size()).isEqualTo(5_000 - ReplyBudget.CHALLENGE_ENTRIES);
  }
}
