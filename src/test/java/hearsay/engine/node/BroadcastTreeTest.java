package hearsay.engine.node;

import static hearsay.engine.node.Nodes.INTERVAL;
import static hearsay.engine.node.Nodes.actor;
import static hearsay.engine.node.Nodes.added;
import static hearsay.engine.node.Nodes.address;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.PeerTable;
import hearsay.engine.node.peer.Provenance;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BroadcastTreeTest {
  private final PeerTable peers = new PeerTable(address(1), INTERVAL, new Random(1));
  private final PeerView view = new PeerView(peers, new Random(2));
  private final BroadcastTree tree = new BroadcastTree(view, 3);

  @ParameterizedTest
  @CsvSource({"0, 0", "1, 1", "16, 16", "17, 3", "100, 3"})
  void aTreeBeginsAsAFloodAmongFewAndWithTheFanoutAmongMany(int peerCount, int links) {
    addPeers(peerCount);

    assertThat(tree.eager(actor(1))).hasSize(links).doesNotHaveDuplicates();
  }

  @Test
  void whoCannotBeReachedIsNotPushedTo() {
    addPeers(3);
    peer(2).isReachable = false;

    assertThat(tree.eager(actor(1))).containsExactly(peer(3), peer(4));
  }

  @Test
  void pruningAndGraftingConcernOneActorOnly() {
    addPeers(3);
    tree.eager(actor(1));
    tree.eager(actor(2));

    boolean isPruned = tree.prune(actor(1), peer(2));
    boolean isPrunedAgain = tree.prune(actor(1), peer(2));

    assertThat(isPruned).isTrue();
    assertThat(isPrunedAgain).isFalse();
    assertThat(tree.eager(actor(1))).containsExactly(peer(3), peer(4));
    assertThat(tree.eager(actor(2))).hasSize(3);
    assertThat(tree.graft(actor(1), peer(2))).isTrue();
    assertThat(tree.graft(actor(1), peer(2))).isFalse();
    assertThat(tree.eager(actor(1))).hasSize(3);
  }

  @Test
  void aPeerThatComesIsPushedEverythingItIsNotPushedYet() {
    addPeers(3);
    tree.eager(actor(1));
    tree.eager(actor(2));
    tree.prune(actor(1), peer(2));

    var joined = tree.join(peer(2));

    assertThat(joined).containsExactly(actor(1));
  }

  @Test
  void amongManyAPeerThatComesIsTakenOnlyWhereLinksAreLacking() {
    addPeers(30);
    tree.eager(actor(1));
    tree.eager(actor(2));
    tree.prune(actor(2), tree.eager(actor(2)).getFirst());
    var newcomer = added(peers, address(99), Provenance.CONFIGURED);

    var joined = tree.join(newcomer);

    assertThat(joined).containsExactly(actor(2));
    assertThat(tree.eager(actor(2))).hasSize(3).contains(newcomer);
  }

  @Test
  void amongManyTheTreesOfAllActorsBeginWithTheSamePeers() {
    addPeers(30);

    assertThat(tree.eager(actor(1)))
        .containsExactlyElementsOf(view.members().subList(0, 3))
        .isEqualTo(tree.eager(actor(2)));
  }

  @Test
  void theNewsOfASilentParentIsOrphaned() {
    addPeers(3);
    tree.onFirstDelivery(actor(1), peer(2), 0);
    tree.onFirstDelivery(actor(2), peer(3), 0);

    var orphaned = tree.orphan(peer(2));

    assertThat(orphaned).containsExactly(actor(1));
    assertThat(tree.orphan(peer(3))).containsExactly(actor(2));
  }

  @Test
  void ofTwoThatPushTheSameTheLaterShallStop() {
    addPeers(3);
    tree.onFirstDelivery(actor(1), peer(2), 0);

    assertThat(tree.onDuplicate(actor(1), peer(2), 0)).isFalse();
    assertThat(tree.onDuplicate(actor(1), peer(3), 0)).isTrue();
  }

  @Test
  void whoWasAskedToStopDoesNotReplaceTheParentByWhatItSentBefore() {
    addPeers(3);
    tree.onFirstDelivery(actor(1), peer(2), 0);
    tree.onDuplicate(actor(1), peer(3), 0);

    tree.onFirstDelivery(actor(1), peer(3), BroadcastTree.PRUNE_GRACE_NANOS - 1);

    assertThat(tree.onDuplicate(actor(1), peer(2), BroadcastTree.PRUNE_GRACE_NANOS - 1)).isFalse();
  }

  @Test
  void whoGoesOnLongAfterItWasAskedToStopHasNotHeardOfItAndMayBeTheParent() {
    addPeers(3);
    tree.onFirstDelivery(actor(1), peer(2), 0);
    tree.onDuplicate(actor(1), peer(3), 0);

    tree.onFirstDelivery(actor(1), peer(3), BroadcastTree.PRUNE_GRACE_NANOS);

    assertThat(tree.onDuplicate(actor(1), peer(2), BroadcastTree.PRUNE_GRACE_NANOS)).isTrue();
  }

  @Test
  void whoIsAskedForNewsAgainMayBeTheParentAtOnce() {
    addPeers(3);
    tree.onFirstDelivery(actor(1), peer(2), 0);
    tree.onDuplicate(actor(1), peer(3), 0);

    tree.onGraftSent(actor(1), peer(3));
    tree.onFirstDelivery(actor(1), peer(3), 1);

    assertThat(tree.onDuplicate(actor(1), peer(2), 1)).isTrue();
  }

  @Test
  void beyondItsBoundTheOldestBranchBeginsAnew() {
    addPeers(3);
    tree.prune(actor(0), peer(2));

    for (int i = 1; i <= BroadcastTree.MAX_ACTORS; i++) {
      tree.eager(actor(i));
    }

    assertThat(tree.eager(actor(0))).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({"8, 0, 8", "8, 1, 3", "2, 1, 2", "30, 1, 3"})
  void beyondSoManyAtOnceActorsBeginWithTheFanout(int peerCount, int beyond, int links) {
    addPeers(peerCount);

    tree.begin(actors(1, NodeSettings.MAX_FLOODS + beyond), 0);

    assertThat(tree.eager(actor(1))).hasSize(links).doesNotHaveDuplicates();
  }

  @Test
  void allActorsOfARushGoToTheSamePeersAndSoShareFrames() {
    addPeers(16);

    tree.begin(actors(1, 100), 0);
    tree.begin(actors(101, 200), 1);

    assertThat(tree.eager(actor(200))).isEqualTo(tree.eager(actor(1)));
  }

  @Test
  void nobodyIsAskedToStopUntilARushIsOver() {
    addPeers(2);
    tree.begin(actors(1, 1_000), 0);
    tree.onFirstDelivery(actor(1), peer(2), 0);

    assertThat(tree.onDuplicate(actor(1), peer(3), NewActorBurstDetector.COOLDOWN_NANOS - 1))
        .isFalse();
    assertThat(tree.onDuplicate(actor(1), peer(3), NewActorBurstDetector.COOLDOWN_NANOS)).isTrue();
  }

  @Test
  void actorsThatKeepComingSlowlyAreNoRush() {
    addPeers(8);

    for (int i = 1; i <= 1_000; i++) {
      tree.begin(actors(i, i), i * NewActorBurstDetector.ACTOR_NANOS);
    }

    assertThat(tree.eager(actor(1_000))).hasSize(8);
  }

  private static List<ActorId> actors(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(Nodes::actor).toList();
  }

  private void addPeers(int count) {
    for (int i = 2; i < 2 + count; i++) {
      added(peers, address(i), Provenance.CONFIGURED);
    }
  }

  private Peer peer(int i) {
    return Objects.requireNonNull(peers.find(address(i)));
  }

  @Test
  void whoWasJustAskedToStopBecomesNoParentHoweverManyWereAskedBefore() {
    addPeers(200);
    tree.onFirstDelivery(actor(1), peer(2), 0);

    for (int asked = 3; asked <= 200; asked++) {
      tree.onDuplicate(actor(1), peer(asked), 0);
      tree.onFirstDelivery(actor(1), peer(asked), 0);

      assertThat(tree.orphan(peer(asked))).isEmpty();
    }
    tree.onFirstDelivery(actor(1), peer(201), 0);
    assertThat(tree.orphan(peer(201))).containsExactly(actor(1));
  }
}
