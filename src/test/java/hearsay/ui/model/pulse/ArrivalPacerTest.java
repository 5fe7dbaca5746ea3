package hearsay.ui.model.pulse;

import static hearsay.ui.model.pulse.ArrivalPacer.MAX_BACKLOG_NANOS;
import static hearsay.ui.model.pulse.ArrivalPacer.TRAVEL_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.Story;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ArrivalPacerTest {
  private static final long FRAME_NANOS = 20_000_000;

  private final Story story = Story.of(Rule.PN, "n1", "n2", "n3").click("n1", 1);
  private final ArrivalPacer pacer = new ArrivalPacer();
  private final List<JournalEntry> passedOn = new ArrayList<>();
  private ClusterSnapshot read = ClusterSnapshot.EMPTY;
  private boolean isAnimated = true;
  private long nowNanos;

  @Test
  void theValueChangesInTheFrameInWhichTheMessageReachesItsReceiver() {
    var message = waiting("n1", "n2");
    after(0);
    story.deliver(message);

    assertThat(value(after(0), "n2")).isZero();
    assertThat(value(after(TRAVEL_NANOS / 2), "n2")).isZero();
    assertThat(pacer.approach()).isEqualTo(new Approach(Set.of(message), 0.5));

    var arrived = after(TRAVEL_NANOS / 2);
    assertThat(value(arrived, "n2")).isOne();
    assertThat(arrived.snapshot().waiting()).isEmpty();
    assertThat(pacer.approach()).isEqualTo(Approach.NONE);
  }

  @Test
  void aMessageThatIsSentAndReceivedInOneStepIsSeenToTravel() {
    after(0);
    story.deliver(waiting("n1", "n2"));

    assertThat(after(0).snapshot().waiting()).hasSize(1);
    assertThat(value(after(FRAME_NANOS), "n2")).isZero();
    assertThat(value(after(TRAVEL_NANOS), "n2")).isOne();
  }

  @Test
  void messagesThatAreReceivedTogetherTravelTogether() {
    var first = waiting("n1", "n2");
    var second = waiting("n1", "n3");
    after(0);
    story.deliver(first);
    after(0);
    story.deliver(second);

    after(FRAME_NANOS);

    assertThat(pacer.approach().frames()).containsExactlyInAnyOrder(first, second);
    assertThat(after(TRAVEL_NANOS).snapshot()).isSameAs(read);
  }

  @Test
  void theAnimationsOfAnArrivalStartFromTheirBeginningAndTheClockCatchesUp() {
    var message = waiting("n1", "n2");
    after(0);
    story.deliver(message);
    var received = after(FRAME_NANOS).wallNanos();

    assertThat(after(TRAVEL_NANOS).wallNanos()).isEqualTo(received);
    assertThat(after(10 * TRAVEL_NANOS).wallNanos()).isEqualTo(nowNanos);
  }

  @Test
  void aLongChainOfArrivalsIsPassedOnWholeAndInOrderWithinTheLimit() {
    after(0);
    for (var i = 0; i < 10; i++) {
      story.click("n1", 1).deliver(waiting("n1", "n2"));
    }

    var last = after(0);
    while (nowNanos < MAX_BACKLOG_NANOS + TRAVEL_NANOS) {
      var next = after(FRAME_NANOS);
      assertThat(next.before()).isEqualTo(last.snapshot());
      assertThat(next.snapshot().position()).isEqualTo(passedOn.size());
      last = next;
    }

    assertThat(passedOn).isEqualTo(story.entries());
    assertThat(pacer.isHolding()).isFalse();
  }

  @Test
  void nothingIsKeptBackForAMovingMessageOrWithReducedMotionOrAfterAJump() {
    story.tell("n1", "n2");
    assertThat(after(0).snapshot()).isSameAs(read);

    story.deliver(waiting("n1", "n3"));
    assertThat(after(0).snapshot()).isNotSameAs(read);
    var jump = new ShownMoment(read, read, List.of(), true, false, 0, 0);
    assertThat(pacer.onFrame(jump, true, nowNanos)).isSameAs(jump);

    isAnimated = false;
    story.deliver(waiting("n1", "n3"));
    assertThat(after(0).snapshot()).isSameAs(read);
  }

  private FrameKey waiting(String from, String to) {
    var frame = story.send(from, to);
    story.happens(
        new JournalEvent.FrameHeld(frame, new Link(from, to), MessageKind.STATE, 0, "m1"));
    return frame;
  }

  private ShownMoment after(long nanos) {
    nowNanos += nanos;
    var before = read;
    read = story.snapshot();
    var fresh =
        List.copyOf(story.entries().subList((int) before.position(), (int) read.position()));
    var actual = new ShownMoment(before, read, fresh, false, true, 0, nowNanos);
    var paced = pacer.onFrame(actual, isAnimated, nowNanos);
    passedOn.addAll(paced.fresh());
    return paced;
  }

  private static long value(ShownMoment moment, String node) {
    return moment.snapshot().node(node).orElseThrow().state().asCounter().value().longValueExact();
  }
}
