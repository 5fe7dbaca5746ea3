package hearsay.cluster.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.contract.ContractViolation;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.wal.WalSettings;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.Topology;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CartSettingsTest {
  private static final ClusterSettings CART =
      new ClusterSettings(12, Rule.OR_SET, Topology.MESH, 0, 1);

  @ParameterizedTest
  @EnumSource
  void everyFeatureSuitsThePnCounterAndNoCart(Feature feature) {
    assertThat(Rule.PN.supports(feature)).isTrue();
    assertThat(Rule.CARTS).noneMatch(rule -> rule.supports(feature));
    assertThat(feature.reason().text()).isNotBlank();
  }

  @Test
  void settingsThatACartLacksAreRefusedWithTheReason() {
    assertRefused(Feature.LOG, () -> CART.withLog(true));
    assertRefused(Feature.LOG, () -> WalSettings.of(Path.of("log"), "n1", Rule.LWW));
    assertRefused(Feature.DISCOVERY, () -> CART.withDiscovery(new DiscoveryChoice.Embedded(0)));
    assertRefused(
        Feature.INJECTED_BUGS,
        () ->
            new ClusterSettings(
                3,
                Rule.LWW,
                Topology.MESH,
                0,
                1,
                false,
                new DiscoveryChoice.None(),
                ListenConfig.LOOPBACK,
                GossipSettings.DEFAULT,
                GossipMode.TREE,
                InjectedBug.SUMS,
                Consistency.EVENTUAL,
                null,
                false,
                List.of(),
                Host.SYSTEM));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new ClusterSettings(13, Rule.LWW, Topology.MESH, 0, 1))
        .withMessage(ClusterSettings.nodesRefusal(Rule.LWW, 13).orElseThrow());
  }

  @Test
  void changingToACartDropsWhatItLacks() {
    var counter =
        ClusterSettings.of(50)
            .withBug(InjectedBug.EARLY_ACK)
            .withDiscovery(new DiscoveryChoice.Embedded(0));

    assertThat(counter.withRule(Rule.OR_SET)).isEqualTo(CART);
    assertThat(counter.withRule(Rule.PN)).isEqualTo(counter);
  }

  @ParameterizedTest
  @EnumSource(names = {"LOG", "AMNESIA"})
  void cartNodeCannotReuseItsReplicaId(RecoveredState.Kind kind) {
    var node = NodeSettings.of(new ActorId("n1", 1), new PeerAddress("127.0.0.1", 1), Rule.LWW);

    assertThatThrownBy(() -> node.with(new RecoveredState(RecoveredState.empty(Rule.LWW), kind)))
        .isInstanceOf(ContractViolation.class);
  }

  private static void assertRefused(Feature feature, ThrowingCallable action) {
    assertThatIllegalArgumentException().isThrownBy(action).withMessage(feature.reason().text());
  }
}
