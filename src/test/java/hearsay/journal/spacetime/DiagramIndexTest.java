package hearsay.journal.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Story;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.spacetime.DiagramLoad;
import hearsay.ui.spacetime.layout.DefaultSpan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiagramIndexTest {
  private static final int ENTRIES = 5_000;

  /// Where a frame was sent and where it ended, found without any index.
  private record Way(FrameKey key, long sent, long end) {}

  private static List<JournalEntry> entries(long seed) {
    var load = new DiagramLoad(5, 100_000, seed);
    load.goOn(ENTRIES, 5_000_000_000L);
    return load.journal().read(0, Integer.MAX_VALUE);
  }

  private static DiagramIndex index(List<JournalEntry> entries) {
    var index = new DiagramIndex(ClusterSnapshot.EMPTY, _ -> ClusterSnapshot.EMPTY);
    entries.forEach(index::add);
    return index;
  }

  private static List<Way> naive(List<JournalEntry> entries) {
    var ends = new HashMap<FrameKey, Long>();
    for (var entry : entries) {
      if (entry.event() instanceof JournalEvent.FrameDelivered delivered) {
        ends.put(delivered.frame(), entry.position());
      } else if (entry.event() instanceof JournalEvent.FrameLost lost) {
        ends.put(lost.frame(), entry.position());
      }
    }
    var ways = new ArrayList<Way>();
    for (var entry : entries) {
      if (entry.event() instanceof JournalEvent.FrameSent sent) {
        ways.add(
            new Way(sent.frame(), entry.position(), ends.getOrDefault(sent.frame(), Arrow.OPEN)));
      }
    }
    return ways;
  }

  private static List<Way> found(DiagramIndex index, long from, long to) {
    var found = new ArrayList<Way>();
    index.arrows(
        from,
        to,
        arrow -> found.add(new Way(arrow.key(), arrow.sentPosition(), arrow.endPosition())));
    return found;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void whatLiesInAWindowIsWhatASearchOfEverythingFinds(long seed) {
    var entries = entries(seed);
    var index = index(entries);
    var all = naive(entries);
    var random = new Random(seed);
    for (var i = 0; i < 50; i++) {
      var from = random.nextLong(ENTRIES);
      var to = from + random.nextLong(ENTRIES - from + 1);

      var seen = found(index, from, to);

      assertThat(seen)
          .as("seed %d, window %d to %d", seed, from, to)
          .containsExactlyInAnyOrderElementsOf(
              all.stream().filter(way -> way.sent() <= to && way.end() >= from).toList());
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void marksInAWindowAreThoseOfItsEntries(long seed) {
    var entries = entries(seed);
    var index = index(entries);
    var marks = new ArrayList<Long>();

    index.marks(700, 3_000, mark -> marks.add(mark.position()));

    assertThat(marks)
        .as("seed %d", seed)
        .isEqualTo(
            entries.stream()
                .filter(entry -> entry.position() >= 700 && entry.position() <= 3_000)
                .filter(entry -> NodeMark.isMark(entry.event()))
                .map(JournalEntry::position)
                .toList());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void theFirstEntryAtATimeIsFoundByHalving(long seed) {
    var entries = entries(seed);
    var index = index(entries);
    var random = new Random(seed);
    for (var i = 0; i < 100; i++) {
      var nanos = random.nextLong(6_000_000_000L);

      var position = index.firstAt(Axis.TIME, FrameFilter.UPDATES, nanos);

      var first =
          entries.stream()
              .filter(entry -> entry.atNanos() >= nanos)
              .mapToLong(JournalEntry::position)
              .findFirst()
              .orElse(entries.size());
      assertThat(position).as("seed %d, at %d", seed, nanos).isEqualTo(first);
    }
  }

  @Test
  void inTheEvenOrderEveryShownEntryIsOneStep() {
    var entries = entries(1);
    var index = index(entries);
    var steps = 0;
    var idle = new RedundantReplies();
    for (var entry : entries) {
      var isFirstStart = steps == 0 && entry.event() instanceof JournalEvent.NodeStarted;
      steps +=
          !idle.accept(entry.event()) && !isFirstStart && FrameFilter.UPDATES.isShown(entry.event())
              ? 1
              : 0;

      assertThat(index.coordinate(Axis.ORDER, FrameFilter.UPDATES, entry.position()))
          .isEqualTo(steps);
    }
  }

  @Test
  void whatTheJournalForgotIsForgottenAndTheRestStaysWhereItWas() {
    var entries = entries(7);
    var index = index(entries);
    var before = found(index, 3_000, 4_000);
    var at = index.coordinate(Axis.ORDER, FrameFilter.ALL, 3_500);

    index.forgetBefore(2_048);

    assertThat(index.begin()).isEqualTo(2_048);
    assertThat(index.coordinate(Axis.ORDER, FrameFilter.ALL, 3_500)).isEqualTo(at);
    assertThat(found(index, 3_000, 4_000))
        .containsExactlyElementsOf(before.stream().filter(way -> way.sent() >= 2_048).toList());
  }

  @Test
  void anInjectedDuplicateIsAnArrowOfItsOwnFromTheSameSending() {
    var key = new FrameKey(1, 1, 0);
    var link = new Link("n1", "n2");
    var push = new Message.Push(VersionedCounter.ZERO);
    var index = new DiagramIndex(ClusterSnapshot.EMPTY, _ -> ClusterSnapshot.EMPTY);
    index.add(at(0, new JournalEvent.FrameSent(key, link, push, 30)));
    index.add(at(1, new JournalEvent.FrameHeld(new FrameKey(1, 1, 1), link, push.kind(), 9)));
    index.add(at(2, new JournalEvent.FrameLost(key, link, Detail.literal("cut"))));

    var ways = found(index, 0, 2);

    assertThat(ways)
        .containsExactly(new Way(key, 0, 2), new Way(new FrameKey(1, 1, 1), 0, Arrow.OPEN));
  }

  @Test
  void aForeignNodeThatLeftKeepsTheNameItTold() {
    var node = "127.0.0.1:7001";
    var digest = new Message.Digest(StateDigest.of(new ActorId("ada", 1), PnCounter.empty()));
    var entries =
        List.of(
            at(
                0,
                new JournalEvent.NodeStarted(
                    node, PeerAddress.parse(node), new ActorId(node, 0), PnCounter.empty(), true)),
            at(
                1,
                new JournalEvent.FrameSent(
                    new FrameKey(1, 1, 0), new Link(node, "n1"), digest, 90)),
            at(2, new JournalEvent.NodeRemoved(node)));
    var index = index(entries);

    index.classifyInFlight(ClusterFold.apply(ClusterSnapshot.EMPTY, entries));

    assertThat(index.title(node)).isEqualTo("ada");
  }

  @ParameterizedTest
  @ValueSource(ints = {50, 250})
  void operationsThatWereFiredTogetherStayInViewWithAllThatCameOfThem(int frames) {
    var zero = VersionedCounter.ZERO;
    var index = index(List.of());
    for (var node : List.of("n1", "n2")) {
      index.add(at(index.end(), new JournalEvent.OperationsApplied(node, 1, 0, zero, zero)));
      for (var i = 0; i < frames; i++) {
        index.add(
            at(
                index.end(),
                new JournalEvent.FrameSent(
                    new FrameKey(1, index.end(), 0),
                    new Link("n3", node),
                    new Message.Push(zero),
                    30)));
      }
    }

    assertThat(DefaultSpan.ofLastBurst(index, FrameFilter.ALL))
        .isBetween(2.0 * frames + 2, 2.4 * frames);
  }

  private static JournalEntry at(long position, JournalEvent event) {
    return new JournalEntry(position, position, position, event);
  }

  @Test
  void underPart0TheAnswerToAnIdlePullIsNoNewsAndThePushOfAClickIs() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1).tell("n1", "n2");
    long heard = story.entries().size() - 1;
    var pull = story.send("n1", "n2", new Message.Pull(new VersionedCounter(1, 1)));
    var state = story.node("n2").state();
    story.happens(
        new JournalEvent.FrameDelivered(
            pull,
            new Link("n1", "n2"),
            MessageKind.PULL,
            Reception.KNEW,
            Detail.NONE,
            state,
            state));

    var index = index(story.tell("n2", "n1").entries());

    var shown = new ArrayList<Boolean>();
    index.arrows(0, index.end() - 1, arrow -> shown.add(FrameFilter.UPDATES.isShown(arrow)));
    assertThat(shown).containsExactly(true, false, false);
    assertThat(index.lastShown(FrameFilter.UPDATES)).isEqualTo(heard);
  }
}
