package hearsay.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.NodeSettings;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StepsTest {
  @Test
  void theConnectionToAPeerThatNeverAnswersIsClosed() {
    var transport = new RecordingTransport();
    var clock = new SteppedClock();
    var settings = NodeSettings.of(new ActorId("n1", 1), RecordingTransport.ADDRESS, Rule.PN);
    var peers = List.of(RecordingTransport.PEER);
    try (var _ = NodeRunner.start(settings, peers, transport, clock, NodeObserver.NONE, 1, null)) {

      clock.advance(TimeUnit.MINUTES.toNanos(1));

      assertThat(transport.log).containsOnlyOnce("disconnected");
    }
  }
}
