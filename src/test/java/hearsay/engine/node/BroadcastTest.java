package hearsay.engine.node;

import static hearsay.engine.node.Nodes.INTERVAL;
import static hearsay.engine.node.Nodes.actor;
import static hearsay.engine.node.Nodes.address;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.quorum.ReplicaSet;
import hearsay.engine.protocol.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The rules by which n1 shapes the tree of n9. Its peers are n2, n3 and n4, unless a test has
/// more.
class BroadcastTest {
  private static final List<ActorId> TREE = List.of(actor(9));

  private NodeCore core = Nodes.node(Rule.PN, 4);
  private long nowNanos;

  @Test
  void theFirstSenderBecomesTheParentAndLaterOnesArePruned() {
    assertThat(receive(2, delta(1))).containsExactly("delta n3", "delta n4");
    assertThat(receive(2, delta(1))).isEmpty();
    assertThat(receive(3, delta(1))).containsExactly("prune n3");
  }

  @Test
  void aNodeThatLosesItsParentGraftsAllOthersAndFloodsTheNextUpdate() {
    pruneAllButTheParent();

    assertThat(step(new Event.IncomingEnded(address(2)))).containsExactly("graft n3", "graft n4");
    assertThat(receive(3, delta(1))).isEmpty();
    assertThat(receive(3, delta(2))).containsExactly("delta n2", "delta n4");
  }

  @Test
  void aGraftFromTheParentIsPassedOnOnce() {
    pruneAllButTheParent();

    assertThat(receive(2, new Message.Graft(TREE))).containsExactly("graft n3", "graft n4");
    assertThat(receive(2, new Message.Graft(TREE))).isEmpty();
  }

  @Test
  void aGraftFromAnotherNeighbourIsAnsweredWithTheEntry() {
    pruneAllButTheParent();

    assertThat(receive(3, new Message.Graft(TREE))).containsExactly("delta n3");
    assertThat(receive(2, delta(2))).containsExactly("delta n3");
  }

  @Test
  void anOrphanFollowsEachDeltaWithAGraft() {
    assertThat(receive(2, new Message.State(entry(9, 1))))
        .containsExactly("graft n2", "delta n3", "graft n3", "delta n4", "graft n4");
  }

  @Test
  void aNeighbourThatHasRepairedALossIsKeptUnlessTheParentStillDelivers() {
    pruneAllButTheParent();

    assertThat(receive(3, new Message.State(entry(9, 2)))).containsExactly("graft n3");
    assertThat(receive(3, delta(2))).isEmpty();
    assertThat(receive(4, new Message.State(entry(9, 3)))).containsExactly("graft n4");
    assertThat(receive(2, delta(3))).isEmpty();
    assertThat(receive(4, delta(3))).containsExactly("prune n4");
  }

  @Test
  void aNeighbourThatHasLostARaceDoesNotReplaceTheParent() {
    pruneAllButTheParent();

    assertThat(receive(3, delta(2))).isEmpty();
    assertThat(receive(2, delta(2))).isEmpty();
  }

  @Test
  void aNewAndFasterNeighbourReplacesTheParent() {
    pruneAllButTheParent();
    step(new Event.PeersLearned(List.of(address(5))));

    assertThat(receive(5, delta(2)))
        .containsExactly("graft n3", "graft n4", "graft n5", "delta n2", "delta n3", "delta n4");
    assertThat(receive(2, delta(2))).containsExactly("prune n2");
  }

  @Test
  void aDeltaThatAQuorumHasOvertakenStillChoosesTheParent() {
    step(new Event.ReplicasChanged(ReplicaSet.of(Nodes.addresses(1, 4))));

    assertThat(receive(4, new Message.ReadRepair(entry(9, 1)))).isEmpty();
    assertThat(receive(2, delta(1))).containsExactly("delta n3", "delta n4");
    assertThat(receive(3, delta(1))).containsExactly("prune n3");
  }

  @Test
  void inABurstOfNewReplicasTreesStartWithTheFanOutAndAreNotPruned() {
    core = Nodes.node(Rule.PN, 9);
    var burst =
        IntStream.rangeClosed(10, 10 + 2 * NodeSettings.MAX_FLOODS)
            .mapToObj(it -> entry(it, 1))
            .reduce(PnCounter.empty(), PnCounter::merge);

    assertThat(receive(2, new Message.Delta(burst))).hasSizeBetween(2, 3);
    assertThat(receive(3, new Message.Delta(burst))).isEmpty();
    nowNanos += NewActorBurstDetector.COOLDOWN_NANOS;
    assertThat(receive(3, new Message.Delta(burst))).containsExactly("prune n3");
  }

  @Test
  void aNodeWithTooManyTreesGraftsBeforeItDiscardsThem() {
    pruneAllButTheParent();
    var many =
        IntStream.range(11, 10 + Broadcast.MAX_TREES)
            .mapToObj(it -> entry(it, 1))
            .reduce(PnCounter.empty(), PnCounter::merge);
    receive(2, new Message.Delta(many));

    assertThat(receive(2, new Message.Delta(entry(10, 1)))).contains("graft n3", "graft n4");
    assertThat(receive(2, delta(2))).containsExactly("delta n3", "delta n4");
  }

  @Test
  void aCrowdOffersAndTakesTwoLinksOutOfEachBurst() {
    core = Nodes.node(Rule.PN, 150);
    var neighbours = step(new Event.Operate(1, 0));
    var others =
        IntStream.rangeClosed(2, 150).filter(it -> !neighbours.contains("delta n" + it)).toArray();

    var offers = IntStream.of(others).mapToObj(it -> new Event.LinkOpened(address(it)));
    assertThat(sentAtOnce(offers.toList())).filteredOn(it -> it.startsWith("delta")).hasSize(2);
    var offer = new Message.Delta(PnCounter.empty());
    var taken = IntStream.of(others).mapToObj(it -> new Event.FrameReceived(address(it), offer));
    assertThat(sentAtOnce(taken.toList())).filteredOn(it -> it.startsWith("graft")).hasSize(2);
  }

  @Test
  void aCrowdReplacesPicksThatNeverAnswer() {
    core = Nodes.node(Rule.PN, 40);
    var greeted = new ArrayList<String>();

    for (int round = 0; round < 100; round++) {
      greeted.addAll(step(new Event.Tick()));
    }

    assertThat(greeted).anyMatch(it -> it.startsWith("graft"));
  }

  @Test
  void onlySoManyDiscoveredPeersCanAskForUpdates() {
    core = Nodes.node(Rule.PN, 1);
    step(new Event.PeersListed(Nodes.addresses(2, 200)));

    IntStream.rangeClosed(2, 200).forEach(peer -> receive(peer, new Message.Graft(List.of())));

    assertThat(step(new Event.Operate(1, 0))).hasSize(Overlay.MAX_UNCONFIGURED);
  }

  /// Makes n2 the parent, and prunes the other links in both directions.
  private void pruneAllButTheParent() {
    receive(2, delta(1));
    for (int peer : List.of(3, 4)) {
      receive(peer, delta(1));
      receive(peer, new Message.Prune(TREE));
    }
  }

  private static PnCounter entry(int replica, long increments) {
    return PnCounter.of(actor(replica), new Tally(increments, 0));
  }

  private static Message delta(long increments) {
    return new Message.Delta(entry(9, increments));
  }

  private List<String> receive(int from, Message message) {
    return step(new Event.FrameReceived(address(from), message));
  }

  private List<String> step(Event event) {
    return sentAtOnce(List.of(event));
  }

  /// Returns what is sent, such as "graft n3". The events come too late to be batched with others.
  private List<String> sentAtOnce(List<? extends Event> events) {
    nowNanos += INTERVAL;
    return events.stream()
        .flatMap(event -> Nodes.sends(core.step(event, nowNanos)).stream())
        .map(it ->
            it.message().kind().name().toLowerCase(Locale.ROOT)
                + " n"
                + (it.to().port() - address(0).port()))
        .toList();
  }
}
