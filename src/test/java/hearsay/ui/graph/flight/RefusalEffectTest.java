package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusalEffectTest {
  @Test
  void olderVersionIsQuietButAConflictIsLabelled() {
    assertThat(effects(Detail.of("version.old", 0, 3))).isEmpty();
    var conflict = Detail.of("version.same", 3);
    assertThat(effects(conflict).getFirst().text()).isEqualTo(conflict.text());
  }

  private static List<MessageEffect> effects(Detail reason) {
    var world = GraphWorld.mesh(2).click("n1");
    var frame = world.send("n1", "n2", 1);
    var state = world.snapshot().node("n2").orElseThrow().state();
    var refusal =
        new JournalEvent.FrameDelivered(
            frame, new Link("n1", "n2"), MessageKind.PUSH, Reception.REFUSED, reason, state, state);
    var effects = new MessageEffects();
    effects.add(world.snapshot(), List.of(new JournalEntry(0, 0, 0, refusal)));
    return effects.visible(0, 0, ShownMessages.ALL);
  }
}
