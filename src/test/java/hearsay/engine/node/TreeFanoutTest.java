package hearsay.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.MessageKind;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TreeFanoutTest {
  @ParameterizedTest
  @CsvSource({"17, 1, 16", "50, 1, 1", "50, 3, 2", "50, 7, 4", "50, 8, 5", "50, 16, 5"})
  void inACrowdANodePicksHalfOfItsNeighbours(int nodes, int fanout, int told) {
    var usual = Nodes.settings(1, Rule.PN);
    var settings =
        new NodeSettings(
            usual.actor(),
            usual.address(),
            usual.rule(),
            usual.syncIntervalNanos(),
            fanout,
            usual.maxSyncPeers(),
            usual.recovered(),
            usual.bug(),
            null);
    var node = new NodeCore(settings, new Random(7), 0);
    node.step(new Event.PeersLearned(Nodes.addresses(2, nodes)), 0);

    var sends = Nodes.sends(node.step(new Event.Operate(1, 0), Nodes.MILLIS));

    assertThat(sends).filteredOn(it -> it.message().kind() == MessageKind.DELTA).hasSize(told);
  }
}
