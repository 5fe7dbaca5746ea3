package hearsay.ui.model.pulse;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.ui.model.format.PaceScale;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PulseRateTest {
  private static final long LATER = 2 * PulseRate.FADE_NANOS;

  private final Story story = Story.of(Rule.PN, "n1", "n2");
  private final PulseRate rate = new PulseRate(new MessageFilter(() -> new Journal(() -> 0)), 0);

  private void pulse(long realNanos, JournalEvent... fresh) {
    var before = story.snapshot();
    for (var event : fresh) {
      story.happens(event);
    }
    pulse(realNanos, story.entries().subList((int) before.position(), story.entries().size()));
  }

  private void pulse(long realNanos, List<JournalEntry> fresh) {
    var now = story.snapshot();
    rate.onFrame(
        new ShownMoment(now, now, fresh, false, true, 0, realNanos), false, false, realNanos);
  }

  @Test
  void whileNothingHappensThereIsNothingToDraw() {
    pulse(LATER);

    assertThat(rate.pauseMillis(LATER)).isEqualTo(PulseRate.IDLE_MILLIS);
  }

  @Test
  void nodesThatOnlyTellDiscoveryThatTheyLiveDisturbNobody() {
    var heartbeat =
        new JournalEvent.DiscoveryContacted(
            "n1", JournalEvent.DiscoveryRequest.HEARTBEAT, true, Detail.of("discovery.renewed"));

    pulse(LATER, heartbeat);

    assertThat(rate.pauseMillis(LATER)).isEqualTo(PulseRate.IDLE_MILLIS);
  }

  @Test
  void whatNodesTellDiscoveryIsDrawnWhereItsServerIsSeen() {
    story.happens(
        new JournalEvent.DiscoveryContacted(
            "n1", JournalEvent.DiscoveryRequest.HEARTBEAT, true, Detail.of("discovery.renewed")));
    var now = story.snapshot();

    rate.onFrame(
        new ShownMoment(
            now,
            now,
            story.entries().subList(story.entries().size() - 1, story.entries().size()),
            false,
            true,
            0,
            LATER),
        false,
        true,
        LATER);

    assertThat(rate.isDue(LATER + 1, List.of())).isTrue();
  }

  @Test
  void atRestAPictureIsDueOnceASecondWhateverHeartbeatsThereAre() {
    var heartbeats = List.of(contact(true), contact(true));
    pulse(LATER);

    assertThat(rate.isDue(LATER, heartbeats)).isFalse();
    assertThat(rate.isDue(LATER + 1_000_000_000L, List.of())).isTrue();
  }

  @Test
  void atRestAnythingElseIsDueAtOnceAlsoBehindManyHeartbeats() {
    pulse(LATER);
    story.send("n1", "n2");
    var sent = story.entries().getLast();

    assertThat(rate.isDue(LATER, List.of(contact(true), sent))).isTrue();
    assertThat(rate.isDue(LATER, List.of(contact(false)))).isTrue();
    assertThat(rate.isDue(LATER, Collections.nCopies(PulseRate.MAX_UNREAD, contact(true))))
        .isTrue();
  }

  @Test
  void whatAFrameLeavesInThePictureFadesStepByStep() {
    story.send("n1", "n2");
    var sent = List.of(story.entries().getLast());
    var landed = Story.of(Rule.PN, "n1", "n2").snapshot();

    rate.onFrame(new ShownMoment(landed, landed, sent, false, true, 0, LATER), false, false, LATER);

    assertThat(rate.pauseMillis(LATER)).isEqualTo(PulseRate.IDLE_MILLIS);
    assertThat(rate.isDue(LATER, List.of())).isTrue();
  }

  @Test
  void aHeartbeatIsDueAtOnceWhereItsServerIsSeen() {
    var now = story.snapshot();
    rate.onFrame(new ShownMoment(now, now, List.of(), false, true, 0, LATER), false, true, LATER);

    assertThat(rate.isDue(LATER, List.of(contact(true)))).isTrue();
  }

  private JournalEntry contact(boolean isOk) {
    story.happens(
        new JournalEvent.DiscoveryContacted(
            "n1", JournalEvent.DiscoveryRequest.HEARTBEAT, isOk, Detail.NONE));
    return story.entries().getLast();
  }

  @Test
  void newsFliesWithEveryFrameOfTheScreen() {
    story.click("n1", 1);
    story.send("n1", "n2");

    pulse(LATER);

    assertThat(rate.pauseMillis(LATER)).isZero();
  }

  @Test
  void whatTeachesNothingIsDrawnLessOften() {
    story.send("n1", "n2");

    pulse(LATER);

    assertThat(rate.pauseMillis(LATER)).isEqualTo(PulseRate.IDLE_MILLIS);
  }

  @Test
  void whoeverActsSeesAtOnceWhatComesOfIt() {
    pulse(LATER);

    rate.markActive(LATER);

    assertThat(rate.pauseMillis(LATER)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"5, true", "20, false"})
  void aSocketThatOpensIsWorthEveryFrameOnlyAmongFew(int nodes, boolean isLively) {
    var names = IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toArray(String[]::new);
    var mesh = Story.of(Rule.PN, names);
    var now = mesh.happens(new JournalEvent.SocketOpened(new Link("n1", "n2"), 99, 1)).snapshot();
    var fresh = List.of(mesh.entries().getLast());

    rate.onFrame(new ShownMoment(now, now, fresh, false, true, 0, LATER), false, false, LATER);

    assertThat(rate.pauseMillis(LATER) == 0).isEqualTo(isLively);
    assertThat(rate.isDue(LATER + 1, List.of())).isTrue();
  }

  @Test
  void aFloodGetsTheProcessorUnlessItsDotsCanBeSeenToMove() {
    var flood = new JournalEvent[PulseRate.FLOOD_ENTRIES];
    Arrays.fill(flood, new JournalEvent.OperationClicked("n1", Operation.of(1), 1));

    pulse(LATER, flood);
    assertThat(rate.pauseMillis(LATER)).isEqualTo(PulseRate.IDLE_MILLIS);
    rate.markActive(LATER + 999_000_000L);
    assertThat(rate.pauseMillis(LATER + 1_000_000_000L)).isZero();

    story.happens(new JournalEvent.PaceChanged(PaceScale.LECTURE_NANOS, 1 / 30.0));
    pulse(2 * LATER, flood);
    assertThat(rate.pauseMillis(2 * LATER)).isZero();
  }
}
