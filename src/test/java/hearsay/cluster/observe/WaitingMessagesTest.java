package hearsay.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WaitingMessagesTest {
  private static final PeerAddress N1 = new PeerAddress("127.0.0.1", 20_001);
  private static final PeerAddress N2 = new PeerAddress("127.0.0.1", 20_002);
  private static final Link LINK = new Link("n1", "n2");
  private static final Message DELTA = new Message.Delta(PnCounter.empty());
  private static final FrameId ID = new FrameId(1, 0);

  private final Journal journal = new Journal(() -> 0, 10_000);
  private final FrameMatcher matcher = new FrameMatcher(journal, System::nanoTime);
  private final NodeAddresses addresses = new NodeAddresses();
  private final WaitingMessages messages =
      new WaitingMessages(addresses, matcher, () -> 0, _ -> true);

  @BeforeEach
  void announce() {
    addresses.add(N1, "n1");
    addresses.add(N2, "n2");
    matcher.opened(1, LINK, 40_000, null, false);
    messages.onSend(N1, N2, DELTA);
  }

  private void crossSocket() {
    matcher.sent(ID, LINK, DELTA, 20, false);
    messages.onArrival(N2, ID, new Frame(N1, DELTA));
  }

  @Test
  void messageThatComesInTimeWaitsForTheUser() {
    crossSocket();

    assertThat(messages.giveUpArrivals()).isEmpty();
    assertThat(messages.all()).extracting(WaitingMessages.Waiting::name).containsExactly("m1");
  }

  @Test
  void messageThatWasGivenUpIsDroppedWhenItComes() {
    assertThat(messages.giveUpArrivals()).containsExactly("n2");

    crossSocket();

    assertThat(messages.all()).isEmpty();
    assertThat(journal.read(journal.end() - 1, 1).getFirst().event())
        .isInstanceOf(JournalEvent.FrameLost.class);
  }

  @Test
  void messageThatCouldNotBeSentIsNotWaitedFor() {
    messages.unsent(LINK, DELTA);

    assertThat(messages.giveUpArrivals()).isEmpty();
  }
}
