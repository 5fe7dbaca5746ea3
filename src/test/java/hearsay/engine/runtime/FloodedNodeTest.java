package hearsay.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.node.NodeObservation;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.protocol.Message;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FloodedNodeTest {
  private static final Message NEWS =
      new Message.Delta(PnCounter.of(new ActorId("n2", 2), new Tally(1, 0)));

  /// The connections whose frames were handled, in order. The first step lasts until all frames are
  /// there.
  private static final class Watch implements NodeObserver {
    final List<Long> handled = new CopyOnWriteArrayList<>();
    final CountDownLatch hasBegun = new CountDownLatch(1);
    final CountDownLatch mayGoOn = new CountDownLatch(1);

    @Override
    public void stepped(@Nullable FrameId cause, List<NodeObservation> facts, long nowNanos) {
      if (cause != null) {
        handled.add(cause.connection());
        hasBegun.countDown();
        awaitQuietly(mayGoOn);
      }
    }
  }

  @Test
  void newsIsHandledAfterAFewFramesHoweverManyOtherConnectionsSentBefore() {
    var transport = new RecordingTransport();
    var watch = new Watch();
    var settings = NodeSettings.of(new ActorId("n1", 1), RecordingTransport.ADDRESS, Rule.PN);
    try (var runner =
        NodeRunner.start(settings, List.of(), transport, new SteppedClock(), watch, 1, null)) {
      Thread.startVirtualThread(() -> transport.bring(1, NEWS));
      awaitQuietly(watch.hasBegun);
      for (int i = 0; i < 1_000; i++) {
        transport.bring(1 + i % 3, NEWS);
      }
      transport.bring(9, NEWS);

      watch.mayGoOn.countDown();

      assertThat(runner.awaitHandled(TimeUnit.MINUTES.toNanos(1))).isTrue();
      assertThat(watch.handled).hasSize(1_002);
      assertThat(watch.handled.indexOf(9L)).isLessThan(10);
    }
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      assertThat(latch.await(1, TimeUnit.MINUTES)).isTrue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
