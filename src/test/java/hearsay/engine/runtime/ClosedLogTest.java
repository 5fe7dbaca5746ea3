package hearsay.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.wal.Log;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClosedLogTest {
  @Test
  void updateIsRejectedWithATranslatableReason() {
    var log = new StubLog();
    log.answer = Log.Appended.NotWritten.CLOSED;
    var settings =
        NodeSettings.of(new ActorId("n1", 1), RecordingTransport.ADDRESS, Rule.PN)
            .with(new RecoveredState(PnCounter.empty(), RecoveredState.Kind.LOG));
    try (var runner =
        NodeRunner.start(
            settings,
            List.of(),
            new RecordingTransport(),
            new SteppedClock(),
            NodeObserver.NONE,
            1,
            log)) {
      assertThat(runner.operate(1, 0).join())
          .isEqualTo(new Outcome.Refused(Outcome.Cause.DISK, Detail.of("log.closed")));
    }
  }
}
