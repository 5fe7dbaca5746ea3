package hearsay.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.node.peer.Reception;
import java.util.Comparator;
import java.util.List;

/// What holds of every step of every node.
final class StepInvariants {
  private StepInvariants() {}

  static void check(Event event, List<Effect> effects, ReplicaState before, ReplicaState after) {
    assertThat(effects)
        .as("effects are in order: persist, publish, send and reply")
        .isSortedAccordingTo(Comparator.comparingInt(StepInvariants::turn));
    var handled = Nodes.facts(NodeObservation.FrameHandled.class, effects);
    assertThat(handled).hasSize(event instanceof Event.FrameReceived ? 1 : 0);
    for (var fact : handled) {
      assertThat(fact.before()).isSameAs(before);
      assertThat(fact.after()).isSameAs(after);
      assertThat(fact.reception() == Reception.CHANGED).isEqualTo(before != after);
    }
    assertThat(after.version())
        .as("the version never falls")
        .isGreaterThanOrEqualTo(before.version());
  }

  private static int turn(Effect effect) {
    return switch (effect) {
      case Effect.Persist _ -> 0;
      case Effect.Publish _ -> 1;
      case Effect.Send _,
          Effect.Disconnect _,
          Effect.Acknowledge _,
          Effect.Refuse _,
          Effect.ReportUnknown _ ->
          2;
    };
  }
}
