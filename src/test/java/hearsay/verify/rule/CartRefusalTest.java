package hearsay.verify.rule;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.PeerAddress;
import hearsay.verify.conformance.NodeUnderTest;
import hearsay.verify.simulation.SimulationSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

class CartRefusalTest {
  @ParameterizedTest
  @FieldSource("hearsay.engine.crdt.Rule#CARTS")
  void simulatorAndConformanceSuiteRefuseACartWithTheReason(Rule rule) {
    var unused = new PeerAddress("node.invalid", 7000);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> SimulationSettings.of(3, rule, false, 1))
        .withMessage(Feature.SIMULATOR.reason().text());
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> new NodeUnderTest(unused, rule, null, null, null, NodeUnderTest.DEFAULT_TIMEOUT))
        .withMessage(Feature.EXTERNAL_NODES.reason().text());
  }
}
