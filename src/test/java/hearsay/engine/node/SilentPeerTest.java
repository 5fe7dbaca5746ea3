package hearsay.engine.node;

import static hearsay.engine.node.Nodes.address;
import static hearsay.engine.node.Nodes.node;
import static hearsay.engine.node.Nodes.sends;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.node.peer.PeerStatus;
import hearsay.engine.protocol.Message;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Peers that do not answer, or not under the name by which they are known.
class SilentPeerTest {
  private static List<Effect> silence(NodeCore core, int ticks) {
    var effects = new ArrayList<Effect>();
    for (int i = 0; i < ticks; i++) {
      effects.addAll(core.step(new Event.Tick(), core.nextWakeNanos()));
    }
    return effects;
  }

  /// A one-way cut must not make the other way dial for ever.
  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void theConnectionToAPeerThatStoppedAnsweringIsClosedOnce(Rule rule) {
    var core = node(rule, 3);

    assertThat(silence(core, 200))
        .filteredOn(Effect.Disconnect.class::isInstance)
        .containsExactlyInAnyOrder(
            new Effect.Disconnect(address(2)), new Effect.Disconnect(address(3)));
  }

  /// Who is silent may still hear; where no dial gets through, nobody does.
  @Test
  void onlyASilentPeerThatCanBeReachedIsToldTheStateUnasked() {
    var core = node(Rule.PN, 3);
    core.step(new Event.Operate(1, 0), 0);
    core.step(new Event.PeerUnreachable(address(2), "refused"), 0);
    var told = new ArrayList<Effect.Send>();

    while (core.peers().stream().anyMatch(peer -> peer.state() != PeerState.GONE)) {
      told.addAll(sends(silence(core, 1)));
    }

    assertThat(told)
        .filteredOn(send -> send.message() instanceof Message.State)
        .extracting(Effect.Send::to)
        .containsOnly(address(3));
  }

  @Test
  void whoHasNobodyLeftAsksInEachRoundWhetherSomebodyIsBack() {
    var core = node(Rule.PN, 3);
    silence(core, 100);

    assertThat(sends(silence(core, 10))).hasSizeGreaterThanOrEqualTo(10);
  }

  @Test
  void twoNamesOfOnePeerAreOneUnlessBothSpeak() {
    var core = node(Rule.PN, 3);

    core.step(new Event.PeerRenamed(address(2), address(9)), 0);
    core.step(new Event.PeerRenamed(address(3), address(1)), 0);
    core.step(new Event.PeerRenamed(address(7), address(8)), 0);

    assertThat(core.peers()).extracting(PeerStatus::address).containsExactly(address(9));

    core.step(new Event.FrameReceived(address(2), new Message.Graft(List.of())), 0);
    core.step(new Event.FrameReceived(address(2), new Message.Graft(List.of())), 0);

    assertThat(core.peers()).extracting(PeerStatus::address).contains(address(2), address(9));
  }
}
