package hearsay.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.PnCounterBuilder;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.node.Event;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageWeight;
import hearsay.engine.protocol.PeerAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MailboxTest {
  private static final Message NOTHING = new Message.Delta(PnCounter.empty());

  /// For one connection while no other has anything there.
  private static final int ROOM = Mailbox.MAX_FRAMES / 2;

  private final Mailbox mailbox = new Mailbox(() -> 0);

  @Test
  void framesOfOneConnectionComeOutInTheOrderTheyWentIn() {
    mailbox.offerFrame(arrival(1));
    mailbox.offerFrame(arrival(2));
    mailbox.offerFrame(arrival(3));

    assertThat(next()).isEqualTo(arrival(1));
    assertThat(next()).isEqualTo(arrival(2));
    assertThat(next()).isEqualTo(arrival(3));
    assertThat(next()).isNull();
  }

  @Test
  void aFrameOverTheBoundIsRefused() {
    for (var i = 0; i < ROOM; i++) {
      assertThat(mailbox.offerFrame(arrival(i))).isTrue();
    }

    assertThat(mailbox.offerFrame(arrival(-1))).isFalse();
  }

  @Test
  void whoFloodsTheMailboxLeavesRoomForOthers() {
    for (int flooder = 1; flooder <= 3; flooder++) {
      for (int i = 0; i < Mailbox.MAX_FRAMES; i++) {
        mailbox.offerFrame(arrival(flooder, i, NOTHING));
      }
    }

    for (int i = 0; i < Mailbox.MAX_FRAMES / 16; i++) {
      assertThat(mailbox.offerFrame(arrival(4, i, NOTHING))).as("frame %d", i).isTrue();
    }
  }

  @Test
  void whoSendsTheHeaviestFramesLeavesRoomForAPageOfAState() {
    var heaviest = new Message.Graft(actors("a", Codec.MAX_BODY_BYTES / 10));
    var page =
        new Message.State(entries("x".repeat(ActorId.MAX_NAME_BYTES), Codec.MAX_ENTRIES_PER_PAGE));

    assertThat(mailbox.offerFrame(arrival(1, 1, heaviest))).isTrue();
    assertThat(mailbox.offerFrame(arrival(1, 2, heaviest))).isFalse();
    assertThat(mailbox.offerFrame(arrival(2, 1, page))).isTrue();
  }

  @Test
  void howeverManyFloodTheMailboxItIsBounded() {
    int taken = 0;
    for (int i = 0; i < 3 * Mailbox.MAX_FRAMES; i++) {
      taken += mailbox.offerFrame(arrival(i, 1, NOTHING)) ? 1 : 0;
    }

    assertThat(taken).isBetween(Mailbox.MAX_FRAMES * 9 / 10, Mailbox.MAX_FRAMES);
  }

  @Test
  void aNoticeIsTakenInHoweverFullTheMailboxIs() {
    for (var i = 0; i <= ROOM; i++) {
      mailbox.offerFrame(arrival(i));
    }
    var notice = new MailboxItem.Notice(new Event.RoundRequested());

    mailbox.offer(notice);

    assertThat(List.of(taken(), taken())).contains(notice);
  }

  @Test
  void roomComesBackWithEveryFrameTakenOut() {
    for (var i = 0; i < ROOM; i++) {
      mailbox.offerFrame(arrival(i));
    }

    taken();

    assertThat(mailbox.offerFrame(arrival(-1))).isTrue();
    assertThat(mailbox.offerFrame(arrival(-2))).isFalse();
  }

  @Test
  void largeFramesAreBoundedByTheMemoryTheyTakeAndGiveItBack() {
    int count = Mailbox.MAX_BYTES / 6 / (MessageWeight.BYTES_PER_ACTOR + ActorId.MAX_NAME_BYTES);
    var large = new Message.Delta(entries("x".repeat(ActorId.MAX_NAME_BYTES), count));
    for (var i = 0; i < 3; i++) {
      assertThat(mailbox.offerFrame(arrival(1, i, large))).isTrue();
    }

    assertThat(mailbox.offerFrame(arrival(1, 4, large))).isFalse();
    assertThat(mailbox.offerFrame(arrival(5))).isTrue();

    taken();

    assertThat(mailbox.offerFrame(arrival(1, 6, large))).isTrue();
    assertThat(mailbox.offerFrame(arrival(1, 7, large))).isFalse();
  }

  @Test
  void lightFramesGetInHoweverMuchTheirSendersLargeOnesTake() {
    var any = arrival(1);
    var light = new MailboxItem.Arrival(any.id(), any.frame(), Mailbox.LIGHT_BYTES);
    var heavy = new MailboxItem.Arrival(any.id(), any.frame(), Mailbox.MAX_BYTES / 2);
    mailbox.offerFrame(heavy);

    assertThat(mailbox.offerFrame(heavy)).isFalse();
    assertThat(mailbox.offerFrame(light)).isTrue();
  }

  private @Nullable MailboxItem next() {
    var next = new AtomicReference<@Nullable MailboxItem>();
    mailbox.admit();
    assertThat(mailbox.serve(next::set)).isEqualTo(next.get() != null);
    return next.get();
  }

  private MailboxItem taken() {
    return Objects.requireNonNull(next());
  }

  private static PnCounter entries(String name, int count) {
    var entries = new PnCounterBuilder(count);
    for (var i = 0; i < count; i++) {
      entries.add(new ActorId(name, i), 1, 0);
    }
    return entries.build();
  }

  private static List<ActorId> actors(String name, int count) {
    return IntStream.range(0, count).mapToObj(i -> new ActorId(name, i)).toList();
  }

  private static MailboxItem.Arrival arrival(long ordinal) {
    return arrival(1, ordinal, NOTHING);
  }

  private static MailboxItem.Arrival arrival(long connection, long ordinal, Message message) {
    var sender = new PeerAddress("127.0.0.1", 20_001);
    return new MailboxItem.Arrival(new FrameId(connection, ordinal), new Frame(sender, message));
  }
}
