package hearsay.engine.node.peer;

import static hearsay.engine.node.Nodes.INTERVAL;
import static hearsay.engine.node.Nodes.address;
import static hearsay.engine.node.Nodes.addresses;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.Event;
import hearsay.engine.node.Neighbours;
import hearsay.engine.node.NodeCore;
import hearsay.engine.node.Nodes;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes that know each other only from a discovery server's list, on which thousands of addresses
/// are invented. Nobody answers there, and nothing says so.
class SeniorsTest {
  private static final List<PeerAddress> INVENTED = addresses(1_000, 3_999);
  private static final int NEWCOMER = 3;

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void aNewcomerAndOldNodesHearEachOtherWithinRoundsHoweverManyListedAddressesAreInvented(
      long seed) {
    var cluster =
        new Neighbours(List.of(node(1, seed), node(2, seed), node(3, seed)), (_, _) -> {});
    cluster.step(1, new Event.PeersListed(List.of(address(2))));
    cluster.step(2, new Event.PeersListed(List.of(address(1))));
    cluster.run(10 * INTERVAL);
    cluster.step(1, new Event.Operate(1, 0));

    cluster.step(1, new Event.PeersListed(listed(2)));
    cluster.step(2, new Event.PeersListed(listed(1)));
    cluster.step(NEWCOMER, new Event.PeersListed(listed(1, 2)));
    cluster.run(3 * INTERVAL);
    boolean isFilled = knows(cluster, NEWCOMER, 1);
    cluster.step(NEWCOMER, new Event.Operate(1, 0));
    cluster.step(2, new Event.Operate(1, 0));
    cluster.run(3 * INTERVAL);

    assertThat(isFilled).isTrue();
    assertThat(knows(cluster, 1, NEWCOMER)).isTrue();
    assertThat(knows(cluster, 2, NEWCOMER)).isTrue();
    assertThat(knows(cluster, NEWCOMER, 2)).isTrue();
  }

  /// Twelve rounds' worth of them.
  @Test
  void aNewcomerFindsItsWayPastInventedAddressesThatAreOlderThanAllNodes() {
    var cluster = new Neighbours(List.of(node(1, 1), node(2, 1)), (_, _) -> {});
    cluster.step(1, new Event.Operate(1, 0));
    var listed = new ArrayList<>(INVENTED.subList(0, 12 * BootstrapPeers.PEERS_PER_ROUND));
    listed.add(address(1));

    cluster.step(2, new Event.PeersListed(listed));
    cluster.run(16 * INTERVAL);

    assertThat(knows(cluster, 2, 1)).isTrue();
  }

  /// Each costs a dial, and thousands of them would be for nothing.
  @Test
  void aNewcomerAsksFewOfALongListInOneRound() {
    var newcomer = node(NEWCOMER, 1);
    newcomer.step(new Event.PeersListed(INVENTED), 0);

    var asked = Nodes.sends(newcomer.step(new Event.RoundRequested(), INTERVAL));

    assertThat(asked)
        .hasSizeBetween(BootstrapPeers.PEERS_PER_ROUND, 2 * BootstrapPeers.PEERS_PER_ROUND);
  }

  /// Old nodes stand before the invented addresses, the newcomer behind them.
  private static List<PeerAddress> listed(int... old) {
    var listed = new ArrayList<PeerAddress>();
    for (int node : old) {
      listed.add(address(node));
    }
    listed.addAll(INVENTED);
    if (old.length == 1) {
      listed.add(address(NEWCOMER));
    }
    return listed;
  }

  private static boolean knows(Neighbours cluster, int node, int counting) {
    var actor = new ActorId("n" + counting, counting);
    return ((PnCounter) cluster.node(node).state()).tally(actor).increments() == 1;
  }

  private static NodeCore node(int i, long seed) {
    return new NodeCore(Nodes.settings(i, Rule.PN), new Random(10 * seed + i), 0);
  }
}
