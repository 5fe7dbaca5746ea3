package hearsay.engine.net.transport;

import static hearsay.engine.net.transport.TransportContract.message;
import static hearsay.engine.net.transport.TransportContract.messages;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.fault.LinkFaults;
import hearsay.engine.net.transport.Recorder.Delivered;
import hearsay.engine.net.transport.Recorder.Held;
import hearsay.engine.net.transport.Recorder.Lost;
import hearsay.engine.net.transport.Recorder.SentAgain;
import org.junit.jupiter.api.Test;

/// Frames picked out on their way.
class HeldFrameTest extends WatchedFaults {
  private HeldFrame onItsWay(int ordinal) {
    return faulty.held(new FrameId(1, ordinal)).orElseThrow();
  }

  @Test
  void aDroppedFrameIsLostAndTheOthersArrive() {
    hopNanos.set(HOP_NANOS);
    inner.read(1, 3);

    assertThat(onItsWay(2).drop()).isTrue();
    clock.advance(HOP_NANOS);

    assertThat(recorder.delivered()).containsExactly(message(1), message(3));
    assertThat(recorder.all(Lost.class))
        .containsExactly(new Lost(new FrameId(1, 2), LossReason.DROPPED));
  }

  @Test
  void whatHasArrivedOrWasLostIsOnNoWay() {
    hopNanos.set(HOP_NANOS);
    inner.read(1, 2);
    var first = onItsWay(1);
    var second = onItsWay(2);
    second.drop();
    clock.advance(HOP_NANOS);

    assertThat(first.drop()).isFalse();
    assertThat(second.drop()).isFalse();
    assertThat(faulty.held(new FrameId(1, 1))).isEmpty();
    assertThat(recorder.count(Lost.class)).isOne();
  }

  @Test
  void aCopyArrivesALittleBehindUnderAnIdOfItsOwn() {
    hopNanos.set(HOP_NANOS);
    inner.read(1, 1);

    var copy = onItsWay(1).copy().orElseThrow();
    clock.advance(HOP_NANOS);
    assertThat(recorder.delivered()).isEqualTo(messages(1, 1));
    clock.advance(HOP_NANOS);

    assertThat(recorder.all(Delivered.class))
        .extracting(Delivered::id)
        .containsExactly(new FrameId(1, 1), copy.id());
    assertThat(copy.id()).isEqualTo(new FrameId(1, 1, 1));
    assertThat(recorder.all(SentAgain.class)).isEmpty();
  }

  @Test
  void noTwoCopiesAreCalledTheSame() {
    hopNanos.set(HOP_NANOS);
    faulty.setIncomingFaults(PEER, new LinkFaults(false, 0, 0, 0, 1, 0));
    inner.read(1, 1);

    var first = onItsWay(1).copy().orElseThrow();
    var second = first.copy().orElseThrow();

    assertThat(recorder.all(Held.class))
        .extracting(held -> held.id().copy())
        .containsExactly(0, 1, 2, 3);
    assertThat(second.id().copy()).isEqualTo(3);
  }

  @Test
  void aCopyThatIsMadeAfterTheOriginalWasDroppedIsSentAgain() {
    hopNanos.set(HOP_NANOS);
    inner.read(1, 1);
    var frame = onItsWay(1);
    var first = frame.copy().orElseThrow();
    frame.drop();

    assertThat(frame.copy()).isEmpty();
    var second = first.copy().orElseThrow();

    assertThat(recorder.all(SentAgain.class)).containsExactly(new SentAgain(second.id()));
    clock.advance(2 * HOP_NANOS);
    assertThat(recorder.all(Delivered.class))
        .extracting(Delivered::id)
        .containsExactly(first.id(), second.id());
  }

  @Test
  void aCopyArrivesWhateverTheLoss() {
    hopNanos.set(HOP_NANOS);
    faulty.setIncomingFaults(PEER, new LinkFaults(false, 0, 0, 1, 0, 0));
    inner.read(1, 1);

    onItsWay(1).copy();
    clock.advance(2 * HOP_NANOS);

    assertThat(recorder.delivered()).isEqualTo(messages(1, 1));
    assertThat(recorder.count(Lost.class)).isOne();
  }

  @Test
  void thereIsNoWayOverACutLinkOrToANodeThatIsDown() {
    hopNanos.set(HOP_NANOS);
    inner.read(1, 1);
    var frame = onItsWay(1);
    faulty.setIncomingFaults(PEER, LinkFaults.SEVERED);

    assertThat(frame.copy()).isEmpty();
    faulty.setIncomingFaults(PEER, LinkFaults.NONE);
    inner.read(2);
    var later = onItsWay(2);
    assertThat(later.copy()).isPresent();
    faulty.abort();
    assertThat(later.copy()).isEmpty();
  }

  @Test
  void withoutRoomThereIsNoCopy() {
    hopNanos.set(HOP_NANOS);
    inner.read(1, HeldFrames.MAX_HELD);

    assertThat(onItsWay(1).copy()).isEmpty();
    assertThat(recorder.all(Lost.class))
        .extracting(Lost::reason)
        .containsExactly(LossReason.HOLD_FULL);
  }
}
