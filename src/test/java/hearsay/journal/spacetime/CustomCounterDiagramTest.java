package hearsay.journal.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.journal.CustomJournal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import java.math.BigInteger;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class CustomCounterDiagramTest {
  @Test
  void idleAntiEntropyRoundCarriesNoUpdate() {
    var run = CustomJournal.counter(BigInteger::max, "n1", "n2").play("n1+1 n1>n2");
    var state = run.state("n1");
    var pull = Message.Whole.pull(state);
    var frame = new FrameKey(99, 1, 0);
    var link = new Link("n2", "n1");
    run.happens(new JournalEvent.FrameSent(frame, link, pull, 60));
    run.happens(
        new JournalEvent.FrameDelivered(
            frame, link, pull.kind(), Reception.KNEW, Detail.NONE, state, state));
    var index = DiagramReader.readAll(run.play("n1>n2").journal(), Long.MAX_VALUE);
    var arrows = new ArrayList<Arrow>();
    index.arrows(0, index.end(), arrows::add);

    assertThat(arrows).extracting(Arrow::carriesUpdate).containsExactly(true, false, false);
  }
}
