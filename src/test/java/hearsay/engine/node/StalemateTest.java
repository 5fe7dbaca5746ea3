package hearsay.engine.node;

import static hearsay.engine.node.Nodes.INTERVAL;
import static hearsay.engine.node.Nodes.address;
import static hearsay.engine.node.Nodes.facts;
import static hearsay.engine.node.Nodes.sends;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.PnCounterBuilder;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two full nodes that took different actors: they differ for good.
@Tag("long")
class StalemateTest {
  private static final ActorId SHARED = new ActorId("shared", 1);

  private final List<Integer> filled = new ArrayList<>();
  private final Neighbours both = new Neighbours(List.of(full(1), full(2)), this::watch);
  private int entriesSent;

  private static NodeCore full(int node) {
    var core = new NodeCore(Nodes.settings(node, Rule.PN), new Random(node), 0);
    var invented = new PnCounterBuilder(ActorLimit.MAX_ACTORS);
    invented.add(SHARED, 1, 0);
    for (int i = 1; i < ActorLimit.MAX_ACTORS; i++) {
      invented.add(new ActorId("x" + node, i), 1, 0);
    }
    core.step(new Event.FrameReceived(address(9), new Message.State(invented.build())), 0);
    core.step(new Event.PeersForgotten(List.of(address(9))), 0);
    return core;
  }

  private void watch(int node, List<Effect> effects) {
    facts(NodeObservation.StateFilled.class, effects).forEach(fact -> filled.add(node));
    sends(effects).forEach(send -> entriesSent += entries(send.message()));
  }

  private static int entries(Message message) {
    return switch (message) {
      case Message.Request request -> request.entries().size();
      case Message.State(var entries) -> entries.size();
      default -> 0;
    };
  }

  @Test
  void theySendEachOtherTheirStatesMoreAndMoreRarelyAndSayThatTheyAreFull() {
    both.meet();

    both.run(10 * INTERVAL);
    int first = entriesSent;
    both.run(3_000 * INTERVAL);

    assertThat(first).isPositive();
    assertThat(entriesSent).as("entries sent in ten minutes").isLessThan(20 * first);
    assertThat(filled).as("once each").containsExactlyInAnyOrder(1, 2);
  }

  @Test
  void newsThatGetsLostIsStillRepaired() {
    both.meet();
    both.run(100 * INTERVAL);

    var news = new Message.State(PnCounter.of(SHARED, new Tally(5, 0)));
    both.node(1).step(new Event.FrameReceived(address(8), news), 100 * INTERVAL);
    both.run(
        (UnrepairableDiffs.FIRST_PAUSE_INTERVALS + 2 * AntiEntropyRound.MAX_BACKOFF) * INTERVAL);

    assertThat(((PnCounter) both.node(2).state()).tally(SHARED)).isEqualTo(new Tally(5, 0));
  }
}
