package hearsay.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.node.Event;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FairLinesTest {
  private static final long DEAR = 1_000;
  private static final long CHEAP = 1;

  private long nowNanos;
  private final FairQueue lines = new FairQueue(() -> nowNanos);

  /// Connections in the order in which they were served.
  private final List<Long> served = new ArrayList<>();

  @Test
  void whoComesWithOneFrameWaitsForOneOfEachFlooderAtMost() {
    for (long flooder = 1; flooder <= 5; flooder++) {
      send(flooder, 100);
    }
    serve(50, DEAR);

    send(9, 1);
    serve(6, DEAR);

    assertThat(served.subList(50, 56)).contains(9L);
  }

  @Test
  void connectionsTakeTurnsByTheTimeTheirFramesTook() {
    send(1, 100);
    send(2, 10_000);

    for (int i = 0; i < 5_000; i++) {
      serveByConnection();
    }

    long dear = served.stream().filter(connection -> connection == 1).count();
    long cheap = served.size() - dear;
    assertThat(cheap * CHEAP).isBetween((dear - 2) * DEAR, (dear + 2) * DEAR);
  }

  /// Its line is empty whenever one of its frames is handled.
  @Test
  void whoSendsDearFramesOneByOneIsNoNewcomerEachTime() {
    send(1, 1);
    send(2, 10_000);

    for (int i = 0; i < 5_000; i++) {
      serveByConnection();
      if (served.getLast() == 1) {
        send(1, 1);
      }
    }

    assertThat(served.stream().filter(connection -> connection == 1).count()).isBetween(2L, 7L);
  }

  @Test
  void noticesTakeTurnsWithTheFrames() {
    send(1, 100);
    serve(50, DEAR);

    lines.add(new MailboxItem.Notice(new Event.RoundRequested()));
    serve(2, DEAR);

    assertThat(served.subList(50, 52)).contains(0L);
  }

  @Test
  void aMarkIsReachedWhenAllThatWasThereBeforeIsHandled() {
    var reached = new CompletableFuture<Boolean>();
    send(1, 3);
    send(2, 1);

    lines.add(new MailboxItem.Barrier(reached));
    send(2, 100);
    while (!reached.isDone()) {
      serve(1, DEAR);
    }

    assertThat(served.stream().filter(connection -> connection == 1)).hasSize(3);
    assertThat(served).hasSizeLessThan(100);
  }

  @Test
  void aMarkIsReachedAtOnceWhereNothingWaits() {
    var reached = new CompletableFuture<Boolean>();

    lines.add(new MailboxItem.Barrier(reached));
    serve(1, DEAR);

    assertThat(reached).isCompletedWithValue(true);
    assertThat(lines.isEmpty()).isTrue();
    assertThat(lines.serve(_ -> {})).isFalse();
  }

  private void send(long connection, int frames) {
    var frame =
        new Frame(new PeerAddress("127.0.0.1", 20_001), new Message.Delta(PnCounter.empty()));
    for (int i = 0; i < frames; i++) {
      lines.add(new MailboxItem.Arrival(new FrameId(connection, i), frame));
    }
  }

  private void serve(int items, long nanos) {
    for (int i = 0; i < items; i++) {
      lines.serve(item -> handle(item, nanos));
    }
  }

  /// Frames of connection 1 are dear, others cheap.
  private void serveByConnection() {
    lines.serve(item ->
        handle(
            item,
            item instanceof MailboxItem.Arrival a && a.id().connection() == 1 ? DEAR : CHEAP));
  }

  private void handle(MailboxItem.Scheduled item, long nanos) {
    nowNanos += nanos;
    switch (item) {
      case MailboxItem.Arrival arrival -> served.add(arrival.id().connection());
      case MailboxItem.Notice _ -> served.add(0L);
      case MailboxItem.Barrier mark -> mark.passed();
    }
  }
}
