package hearsay.journal.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import org.junit.jupiter.api.Test;

class IdleAnswersTest {
  private static final String ADA = "127.0.0.1:7001";
  private static final ActorId N1 = new ActorId("n1", 1);
  private static final PnCounter ONE = PnCounter.empty().plus(N1, 1, 0);

  private final RedundantReplies answers = new RedundantReplies();
  private long frames;

  @Test
  void whatAForeignNodeHasToldIsNoNewsToItUntilItBeginsAnew() {
    assertThat(isIdle("n1", ADA, new Message.Delta(ONE))).isFalse();
    assertThat(isIdle(ADA, "n2", new Message.Delta(ONE))).isFalse();

    assertThat(isIdle("n2", ADA, new Message.Delta(ONE))).isTrue();
    assertThat(isIdle("n2", ADA, new Message.Delta(ONE.plus(N1, 1, 0)))).isFalse();

    isIdle(ADA, "n1", new Message.Digest(StateDigest.of(new ActorId("ada", 2), PnCounter.empty())));
    assertThat(isIdle("n2", ADA, new Message.Delta(ONE))).isFalse();
  }

  @Test
  void theWholeStateOfAForeignNodeIsNotSentAsNews() {
    assertThat(isIdle(ADA, "n1", new Message.State(ONE))).isTrue();
    assertThat(isIdle("n2", "n1", new Message.State(ONE))).isFalse();
  }

  private boolean isIdle(String from, String to, Message message) {
    var key = new FrameKey(1, ++frames, 0);
    return answers.accept(new JournalEvent.FrameSent(key, new Link(from, to), message, 30));
  }

  @Test
  void aVersionThatAForeignNodeWillNotAdoptIsNoNewsToIt() {
    isIdle(ADA, "n1", new Message.Pull(new VersionedCounter(7, 5)));

    assertThat(isIdle("n1", ADA, new Message.Push(new VersionedCounter(7, 7)))).isTrue();
    assertThat(isIdle("n1", ADA, new Message.Push(new VersionedCounter(8, 8)))).isFalse();
  }
}
