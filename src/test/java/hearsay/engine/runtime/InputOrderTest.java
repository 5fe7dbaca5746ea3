package hearsay.engine.runtime;

import static hearsay.engine.runtime.RecordingTransport.ADDRESS;
import static hearsay.engine.runtime.RecordingTransport.PEER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeObservation;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Inputs are submitted from inside a step, so all of them are queued before the node takes one.
class InputOrderTest {
  private static final int FLOOD = 1_000;
  private static final Runnable NOTHING = () -> {};

  enum Input {
    EVENT,
    MESSAGE,
    UPDATE,
    READ
  }

  private final List<Input> handled = new CopyOnWriteArrayList<>();
  private final AtomicReference<Runnable> duringNextStep = new AtomicReference<>(NOTHING);
  private final RecordingTransport transport = new RecordingTransport();
  private final NodeRunner node =
      new NodeRunner(
          NodeSettings.of(new ActorId("n1", 1), ADDRESS, Rule.PN),
          transport,
          new SteppedClock(),
          new Recorder(),
          1,
          null);
  private int nextPort = PEER.port();

  @AfterEach
  void stop() {
    node.crash();
  }

  @ParameterizedTest
  @EnumSource(names = {"MESSAGE", "UPDATE", "READ"})
  void nothingOvertakesAnEarlierLocalEvent(Input later) {
    node.start();

    whileBusy(() -> List.of(Input.EVENT, Input.EVENT, later).forEach(this::submit));

    assertThat(handled).containsExactly(Input.EVENT, Input.EVENT, later);
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT", "UPDATE", "READ"})
  void aFloodOfLocalInputsDoesNotStarveAMessage(Input input) {
    node.start();

    whileBusy(() -> {
      flood(input, FLOOD);
      submit(Input.MESSAGE);
    });

    assertThat(handled.indexOf(Input.MESSAGE)).isBetween(0, 2);
  }

  @Test
  void aNodeDoesNothingBeforeItStartsAndThenHandlesItsEventsFirst() {
    List.of(Input.UPDATE, Input.EVENT, Input.EVENT).forEach(this::submit);
    assertThat(handled).isEmpty();

    node.start();

    await().until(node::isIdle);
    assertThat(handled).containsExactly(Input.EVENT, Input.EVENT, Input.UPDATE);
  }

  @Test
  void aCrashRefusesTheRequestsBehindAnEvent() {
    submit(Input.EVENT);
    var update = node.operate(1, 0);
    var read = node.read(ConsistencyLevel.ONE, 1);

    node.crash();

    await().until(() -> update.isDone() && read.isDone());
    assertThat(update.join()).isInstanceOf(Outcome.Refused.class);
    assertThat(read.join()).isInstanceOf(QuorumOutcome.Failed.class);
  }

  @Test
  void aBusyPeerDoesNotHoldUpAMessageBehindALocalEvent() {
    var mailbox = new Mailbox(() -> 0);
    var frame = new Frame(PEER, new Message.Delta(PnCounter.empty()));
    for (int i = 0; i < FLOOD; i++) {
      mailbox.offerFrame(new MailboxItem.Arrival(new FrameId(1, i), frame));
    }
    var event = new MailboxItem.Notice(new Event.RoundRequested());
    var message = new MailboxItem.Arrival(new FrameId(2, 0), frame);
    mailbox.offer(event);
    mailbox.offerFrame(message);

    var served = new ArrayList<MailboxItem>();
    for (int i = 0; i < 4; i++) {
      mailbox.admit();
      mailbox.serve(served::add);
    }

    assertThat(served).containsSubsequence(event, message);
  }

  /// Submits an input now and in each following step, so that one is always waiting.
  private void flood(Input input, int count) {
    if (count > 0 && !handled.contains(Input.MESSAGE)) {
      submit(input);
      duringNextStep.set(() -> flood(input, count - 1));
    }
  }

  private void whileBusy(Runnable action) {
    duringNextStep.set(action);
    node.offer(new Event.RoundRequested());
    await().until(node::isIdle);
  }

  private void submit(Input input) {
    switch (input) {
      case EVENT ->
          node.offer(new Event.PeersLearned(List.of(new PeerAddress(PEER.host(), nextPort++))));
      case MESSAGE -> transport.bring(new Message.Delta(PnCounter.empty()));
      case UPDATE -> {
        var _ = node.operate(1, 0);
      }
      case READ -> {
        var _ = node.read(ConsistencyLevel.ONE, 1);
      }
    }
  }

  private final class Recorder implements NodeObserver {
    @Override
    public void stepped(@Nullable FrameId cause, List<NodeObservation> seen, long nowNanos) {
      for (var observation : seen) {
        switch (observation) {
          case NodeObservation.PeerChanged _ -> handled.add(Input.EVENT);
          case NodeObservation.FrameHandled _ -> handled.add(Input.MESSAGE);
          case NodeObservation.OperationsApplied _ -> handled.add(Input.UPDATE);
          case NodeObservation.QuorumChanged _ -> handled.add(Input.READ);
          default -> {}
        }
      }
      duringNextStep.getAndSet(NOTHING).run();
    }
  }
}
