package hearsay.journal.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.base.text.Detail;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.RandomStory;
import hearsay.journal.RowOrder;
import hearsay.journal.Story;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.OperationLedger;
import hearsay.journal.event.Topology;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RoundTripTest {
  private static final ActorId ACTOR = new ActorId("n#1 „ü\uD83D\uDE00", -1);
  private static final Link LINK = new Link("n1", "127.0.0.1:7009");

  @ParameterizedTest(name = "{0}, seed {1}")
  @CsvSource({"PN,1", "PN,2", "PN,3", "VERSIONED,4", "VERSIONED,5", "VERSIONED,6"})
  @Tag("long")
  @Sweep.Sample(every = 3)
  void whatWasRecordedIsReadBack(Rule rule, long seed) throws Exception {
    var journal = SessionFixtures.journal(RandomStory.of(rule, seed, 3_000).entries(), 100_000);

    var read = SessionFixtures.read(SessionFixtures.packed(SessionFixtures.of(journal)));

    SessionFixtures.assertSame(read.journal(), journal, 97);
    assertThat(read).isEqualTo(SessionFixtures.of(read.journal()));
  }

  @Test
  void theLinesOfTheDiagramStayAsSomebodyArrangedThem() throws Exception {
    var journal = SessionFixtures.journal(RandomStory.of(Rule.PN, 1, 50).entries(), 99);
    var order = new RowOrder(List.of("n2", "n1"), Set.of("n1"), Set.of("n3", "ü"));

    var read =
        SessionFixtures.read(
            SessionFixtures.packed(new Recording(journal, List.of(), Map.of(), order, 0)));

    assertThat(read.rows()).isEqualTo(order);
  }

  @ParameterizedTest(name = "begins with {0}, lines end with {1}, the file with {2}")
  @CsvSource(
      emptyValue = "",
      value = {
        "'', '\r\n', ''",
        "'\ufeff', '\n', ''",
        "'\ufeff', '\r\n', '\r\n'",
        "'', '\n', '\n\n'",
        "'', '\n', '  \n \t'",
      })
  void linesAreReadAsEditorsLeaveThem(String begin, String lineEnd, String end) throws Exception {
    var session =
        SessionFixtures.of(SessionFixtures.journal(RandomStory.of(Rule.PN, 1, 50).entries(), 99));
    var text = String.join(lineEnd, SessionFixtures.lines(session)) + lineEnd;

    var read = SessionFixtures.read((begin + text + end).getBytes(StandardCharsets.UTF_8));

    assertThat(read.journal().end()).isEqualTo(session.journal().end());
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @CsvSource({"PN,7", "PN,8", "VERSIONED,9", "VERSIONED,10"})
  @Tag("long")
  @Sweep.Sample(every = 2)
  void aJournalThatForgotItsBeginningGoesOnFromItsBase(Rule rule, long seed) throws Exception {
    var journal = SessionFixtures.journal(RandomStory.of(rule, seed, 4_500).entries(), 1_000);
    assertThat(journal.begin()).isPositive();

    var read = SessionFixtures.read(SessionFixtures.packed(SessionFixtures.of(journal)));

    SessionFixtures.assertSame(read.journal(), journal, 211);
  }

  @Test
  void everySessionIsWrittenInTheCurrentVersion() throws Exception {
    var plain = SessionFixtures.of(SessionFixtures.journal(new JournalEvent.Paused()));
    var marks = List.of(new Bookmark(0, "begin"), Bookmark.of(1, "as long as it takes ".repeat(9)));
    var noted = new Recording(plain.journal(), marks, Map.of(), 0);

    assertThat(SessionFixtures.lines(plain).getFirst()).contains("\"version\":19");
    assertThat(SessionFixtures.lines(noted).getFirst()).contains("\"version\":19");
    assertThat(SessionFixtures.read(SessionFixtures.packed(noted)).bookmarks()).isEqualTo(marks);
  }

  @Test
  @Tag("long")
  void aFileOfTheFirstVersionIsReadThoughItHadRoomForTheVerdict() throws Exception {
    var journal = SessionFixtures.journal(RandomStory.of(Rule.PN, 7, 4_500).entries(), 1_000);
    var unseated =
        SessionFixtures.lines(SessionFixtures.of(journal)).stream()
            .map(line -> line.replaceFirst(",\"seats\":\\{.*?\"stood\":\\[]}", ""))
            .toList();
    var lines =
        unseated.stream()
            .map(line -> line.replace("\"version\":19", "\"version\":1"))
            .map(line -> line.replaceFirst(",\"originMillis\":\\d+", ""))
            .map(line ->
                line.startsWith("{\"base\"")
                    ? line.replaceFirst("}}$", ",\"judgement\":{}}}")
                    : line)
            .toList();
    assertThat(lines).anyMatch(line -> line.contains("judgement"));

    var read = SessionFixtures.read(lines);

    SessionFixtures.assertSame(read.journal(), SessionFixtures.read(unseated).journal(), 211);
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  @Tag("long")
  void whatARealClusterDidIsReadBack(Rule rule) throws Exception {
    var settings = new ClusterSettings(4, rule, Topology.MESH, 0, 1);
    try (var cluster = Cluster.start(settings)) {
      cluster.operate("n1", 1).join();
      var faults = new LinkFaults(false, 1, 2, 0.1, 1 / 3.0, 1e-9);
      cluster.linkEditor().setFaults(Map.of(new Link("n1", "n2"), faults));
      cluster.crash("n3");
      cluster.operate("n2", 2).join();
      cluster.restart("n3");
      Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> cluster.journal().end() > 300);

      var still = cluster.journal().recordedUntil(cluster.journal().end());
      var read = SessionFixtures.read(SessionFixtures.packed(SessionFixtures.of(still)));

      SessionFixtures.assertSame(read.journal(), still, 13);
    }
  }

  @Test
  void everyValueComesBackAsItWas() throws Exception {
    var state =
        PnCounter.of(ACTOR, new Tally(Tally.MAX, 0))
            .merge(PnCounter.of(new ActorId("m", 0), new Tally(0, 1)));
    var frame = new FrameKey(Long.MIN_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE);
    var summary =
        new StateDigest(
            ACTOR, BigInteger.TWO.pow(126).negate(), BigInteger.TWO.pow(126), new StateHash(-1, 1));
    var journal =
        SessionFixtures.journal(
            new JournalEvent.ClusterStarted(
                Rule.PN, "\"\\\n\t\u0000\uD800 half", -1, Long.MIN_VALUE, false),
            new JournalEvent.NodeStarted("n1", new PeerAddress("::1", 1), ACTOR, state, false),
            new JournalEvent.NodeStarted(
                "n2", new PeerAddress("h", 65_535), ACTOR, new VersionedCounter(-1, -1L), true),
            new JournalEvent.TopologyChanged("ring", Set.of(LINK, LINK.reversed())),
            new JournalEvent.FrameSent(frame, LINK, new Message.Digest(summary), 9),
            new JournalEvent.FrameSent(
                frame, LINK, new Message.Request(null, ACTOR, PnCounter.empty()), 9),
            new JournalEvent.FrameSent(
                frame, LINK, new Message.Request(ACTOR, null, PnCounter.empty()), 9),
            new JournalEvent.FrameSent(frame, LINK, new Message.Graft(List.of(ACTOR)), 9),
            new JournalEvent.FrameSent(
                frame, LINK, new Message.Pull(new VersionedCounter(-2, -2L)), 9),
            new JournalEvent.Forked(7, 8, OperationLedger.EMPTY, null),
            new JournalEvent.Continued(
                Map.of("n1", new PeerAddress("127.0.0.1", 9)), GossipSettings.DEFAULT),
            new JournalEvent.PaceChanged(1, Double.MIN_VALUE),
            new JournalEvent.PaceChanged(1, -0.0),
            new JournalEvent.PaceChanged(1, Double.POSITIVE_INFINITY),
            new JournalEvent.PaceChanged(1, 0.1 + 0.2));

    var read = SessionFixtures.read(SessionFixtures.packed(SessionFixtures.of(journal)));

    SessionFixtures.assertSame(read.journal(), journal, 1);
  }

  @Test
  void aStateThatDidNotChangeStaysTheSameObject() throws Exception {
    var before = PnCounter.of(ACTOR, new Tally(1, 0));
    var equal = PnCounter.of(ACTOR, new Tally(1, 0));
    var frame = new FrameKey(1, 1, 0);
    var journal =
        SessionFixtures.journal(
            new JournalEvent.FrameDelivered(
                frame, LINK, MessageKind.STATE, Reception.KNEW, Detail.NONE, before, before),
            new JournalEvent.OperationsApplied("n1", 0, 0, equal, before.plus(ACTOR, 1, 0)));

    var read = SessionFixtures.read(SessionFixtures.packed(SessionFixtures.of(journal))).journal();

    var delivered = (JournalEvent.FrameDelivered) read.entry(0).event();
    var applied = (JournalEvent.OperationsApplied) read.entry(1).event();
    assertThat(delivered.after()).isSameAs(delivered.before()).isSameAs(applied.before());
  }

  @Test
  void aStateIsToldByWhatItHasBeyondAnEarlierOne() throws Exception {
    var big = PnCounter.empty();
    for (int i = 0; i < 100; i++) {
      big = big.plus(new ActorId("n" + i, i), 1, 0);
    }
    var more = big.plus(ACTOR, 1, 0);
    var journal =
        SessionFixtures.journal(
            new JournalEvent.OperationsApplied("n1", 1, 0, big, more),
            new JournalEvent.OperationsApplied("n1", 1, 0, more, more.plus(ACTOR, 1, 0)));

    var states =
        SessionFixtures.lines(SessionFixtures.of(journal)).stream()
            .filter(line -> line.startsWith("{\"state\""))
            .toList();

    assertThat(states).hasSize(3);
    assertThat(states.get(1)).startsWith("{\"state\":1,\"since\":0,").hasSizeLessThan(100);
    assertThat(states.get(2)).startsWith("{\"state\":2,\"since\":1,").hasSizeLessThan(100);
  }

  @Test
  void anEmptyJournalIsASession() throws Exception {
    var read =
        SessionFixtures.read(SessionFixtures.packed(SessionFixtures.of(SessionFixtures.journal())));

    assertThat(read.journal().end()).isZero();
    assertThat(read.journal().latest().nodes()).isEmpty();
  }

  @Test
  void theLinesAreReadUnpackedToo() throws Exception {
    var journal = SessionFixtures.journal(RandomStory.of(Rule.PN, 11, 100).entries(), 1_000);

    var read = SessionFixtures.read(SessionFixtures.lines(SessionFixtures.of(journal)));

    SessionFixtures.assertSame(read.journal(), journal, 10);
  }

  @Test
  @Tag("long")
  void aJournalThatGoesOnAndForgetsMeanwhileIsCopiedWithoutGaps() throws Exception {
    var journal = new Journal(System::nanoTime, 2_000);
    var writer =
        Thread.ofPlatform()
            .start(() -> {
              while (!Thread.currentThread().isInterrupted()) {
                journal.append(new JournalEvent.Warned("n1", Detail.literal("anything")));
              }
            });
    try {
      Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> journal.begin() > 0);
      for (int i = 0; i < 200; i++) {
        var copy = journal.recordedUntil(journal.end());

        assertThat(copy.base().position()).isEqualTo(copy.begin());
        assertThat(copy.latest().position()).isEqualTo(copy.end());
      }
    } finally {
      writer.interrupt();
      writer.join();
    }
  }

  @Test
  void whoLeftBeforeTheJournalBeginsKeepsItsName() throws Exception {
    var address = "127.0.0.1:7009";
    var ada = new ActorId("ada", 1);
    var story =
        Story.of(Rule.PN, "n1")
            .happens(
                new JournalEvent.NodeStarted(
                    address, PeerAddress.parse(address), ada, PnCounter.empty(), true))
            .heal(address, "n1");
    story.send(address, "n1", new Message.Digest(StateDigest.of(ada, PnCounter.empty())));
    var base = story.happens(new JournalEvent.NodeRemoved(address)).snapshot();
    var session = SessionFixtures.of(Journal.recorded(base, List.of()));

    var read = SessionFixtures.read(SessionFixtures.packed(session));

    assertThat(read.journal().latest().displayName(address)).isEqualTo("ada");
  }
}
