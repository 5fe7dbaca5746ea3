package hearsay.journal.analysis;

import static hearsay.base.text.Wording.ANALYSIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import hearsay.base.text.Detail;
import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.EventKinds;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.OperationLedger;
import hearsay.journal.event.Step;
import hearsay.journal.event.StoredText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class EventWordsTest {
  private static final ActorId N1 = new ActorId("n1", 1);
  private static final ActorId N2 = new ActorId("n2", 2);
  private static final PnCounter FOUR = PnCounter.of(N1, new Tally(5, 1));
  private static final VersionedCounter V3 = new VersionedCounter(3, 1);
  private static final PeerAddress ADDRESS = new PeerAddress("127.0.0.1", 7001);
  private static final Link LINK = new Link("n1", "n2");
  private static final FrameKey FRAME = new FrameKey(1, 2, 0);
  private static final FrameKey COPY = new FrameKey(1, 2, 1);
  private static final Texts REQUESTS = Texts.of(RequestText.class, "requests");
  private static final ClientRequest WRITE =
      new ClientRequest(
          1,
          "n1",
          new ClientRequest.Write(Operation.of(1)),
          ClientRequest.Status.WAITING,
          2,
          3,
          null);
  private static final ClientRequest READ =
      new ClientRequest(2, "n1", new ClientRequest.Read(), ClientRequest.Status.STALE, 1, 1, FOUR);

  private static Stream<Arguments> requests() {
    var waiting = REQUESTS.get("write.waiting", "n1", "+1", 2, 3);
    return Stream.of(
        arguments(
            new JournalEvent.ConsistencyChanged(Consistency.EVENTUAL),
            REQUESTS.get("consistency", "1", "1")),
        arguments(new JournalEvent.RequestStarted(WRITE), waiting),
        arguments(new JournalEvent.RequestProgressed(WRITE), waiting),
        arguments(new JournalEvent.RequestEnded(READ), REQUESTS.get("read.stale", "n1", "4")));
  }

  @AfterEach
  void speakEnglishAgain() {
    Language.set(Locale.ENGLISH);
  }

  private static JournalEvent sent(Message message) {
    return new JournalEvent.FrameSent(FRAME, LINK, message, 40);
  }

  private static JournalEvent delivered(FrameKey frame, Reception reception, String reason) {
    return new JournalEvent.FrameDelivered(
        frame, LINK, MessageKind.DELTA, reception, Detail.literal(reason), PnCounter.empty(), FOUR);
  }

  private static JournalEvent faulty(LinkFaults faults) {
    return new JournalEvent.LinkFaultsChanged(LINK, faults);
  }

  static Stream<Arguments> events() {
    return Stream.of(requests(), operations(), frames(), nodes(), links(), rest())
        .flatMap(each -> each);
  }

  private static Stream<Arguments> operations() {
    return Stream.of(
        arguments(
            new JournalEvent.ClockChanged("n1", -2_000),
            ANALYSIS.text("clock.slow", "n1", ANALYSIS.text("seconds", 2))),
        arguments(
            new JournalEvent.OperationClicked("n1", Operation.of(-1), 1),
            ANALYSIS.text("operation.clicked", "−1", "n1")),
        arguments(
            new JournalEvent.OperationsApplied("n1", 5, 1, PnCounter.empty(), FOUR),
            ANALYSIS.text("operation.counted", "n1", "+5 −1", "4")),
        arguments(
            new JournalEvent.OperationsRefused("n1", 0, 1, Detail.literal("the counter is 0")),
            ANALYSIS.text(
                "detail", ANALYSIS.text("operation.refused", "n1", "−1"), "the counter is 0")),
        arguments(
            new JournalEvent.OperationsInDoubt("n1", 1, 0, Detail.literal("disk full")),
            ANALYSIS.text("detail", ANALYSIS.text("operation.doubt", "n1", "+1"), "disk full")));
  }

  private static Stream<Arguments> frames() {
    var summary = StateDigest.of(N1, FOUR);
    return Stream.of(
        arguments(
            sent(new Message.Delta(FOUR)),
            ANALYSIS.text("frame.sent", "n1", "n2", ANALYSIS.text("content.delta", 1), 40)),
        arguments(
            sent(new Message.State(PnCounter.empty())),
            ANALYSIS.text("frame.sent", "n1", "n2", ANALYSIS.text("content.state", 0), 40)),
        arguments(
            sent(new Message.Request(null, null, FOUR)),
            ANALYSIS.text("frame.sent", "n1", "n2", ANALYSIS.text("content.request", 1), 40)),
        arguments(
            sent(new Message.Push(V3)),
            ANALYSIS.text("frame.sent", "n1", "n2", ANALYSIS.text("content.push", "v3:1"), 40)),
        arguments(
            sent(new Message.Pull(V3)),
            ANALYSIS.text("frame.sent", "n1", "n2", ANALYSIS.text("content.pull", "v3:1"), 40)),
        arguments(
            sent(new Message.Digest(summary)),
            ANALYSIS.text("frame.sent", "n1", "n2", ANALYSIS.text("content.digest", "6"), 40)),
        arguments(
            sent(new Message.DigestAck(summary)),
            ANALYSIS.text("frame.sent", "n1", "n2", ANALYSIS.text("content.digest_ack", "6"), 40)),
        arguments(
            sent(new Message.Prune(List.of(N1))),
            ANALYSIS.text("frame.sent", "n1", "n2", ANALYSIS.text("kind.prune"), 40)),
        arguments(
            sent(new Message.Graft(List.of(N1))),
            ANALYSIS.text("frame.sent", "n1", "n2", ANALYSIS.text("kind.graft"), 40)),
        arguments(
            new JournalEvent.FrameUnsent(LINK, MessageKind.DIGEST, Detail.of("cut")),
            ANALYSIS.text(
                "detail",
                ANALYSIS.text("frame.unsent", "n1", "n2", ANALYSIS.text("kind.digest")),
                Detail.of("cut").text())),
        arguments(
            new JournalEvent.FrameHeld(COPY, LINK, MessageKind.DELTA, 1_500_000_000L),
            ANALYSIS.text(
                "frame.held",
                ANALYSIS.text("frame.duplicate", ANALYSIS.text("kind.delta")),
                "n1",
                "n2")),
        arguments(
            delivered(FRAME, Reception.CHANGED, ""),
            ANALYSIS.text("frame.taught", "n2", "n1", ANALYSIS.text("kind.delta"), "4")),
        arguments(
            delivered(COPY, Reception.KNEW, ""),
            ANALYSIS.text(
                "frame.knew",
                "n2",
                "n1",
                ANALYSIS.text("frame.duplicate", ANALYSIS.text("kind.delta")))),
        arguments(
            delivered(FRAME, Reception.REFUSED, "version 3 is not higher"),
            ANALYSIS.text(
                "detail",
                ANALYSIS.text("frame.refused", "n2", "n1", ANALYSIS.text("kind.delta")),
                "version 3 is not higher")),
        arguments(
            delivered(FRAME, Reception.IGNORED, "another rule"),
            ANALYSIS.text(
                "detail",
                ANALYSIS.text("frame.ignored", "n2", "n1", ANALYSIS.text("kind.delta")),
                "another rule")),
        arguments(
            new JournalEvent.FrameLost(FRAME, LINK, Detail.of("closed")),
            ANALYSIS.text(
                "detail", ANALYSIS.text("frame.lost", "n1", "n2"), Detail.of("closed").text())));
  }

  private static Stream<Arguments> nodes() {
    return Stream.of(
        arguments(
            new JournalEvent.NodeStarted("n1", ADDRESS, N1, PnCounter.empty(), false),
            ANALYSIS.text("node.started.empty", "n1", "127.0.0.1:7001")),
        arguments(
            new JournalEvent.NodeStarted("n1", ADDRESS, N1, FOUR, false),
            ANALYSIS.text("node.started", "n1", "127.0.0.1:7001", "4")),
        arguments(
            new JournalEvent.NodeStarted("127.0.0.1:9", ADDRESS, N1, FOUR, true),
            ANALYSIS.text("node.came", "127.0.0.1:9")),
        arguments(
            new JournalEvent.LogRecovered("n1", 1, Detail.NONE),
            ANALYSIS.text("log.read", "n1", 1)),
        arguments(
            new JournalEvent.LogRecovered("n1", 7, Detail.literal("a torn record")),
            ANALYSIS.text("log.read.partly", "n1", 7, "a torn record")),
        arguments(
            new JournalEvent.LogAppended("n1", 3, N1, FOUR),
            ANALYSIS.text("log.written", "n1", "3")),
        arguments(new JournalEvent.NodeCrashed("n1"), ANALYSIS.text("node.crashed", "n1")),
        arguments(
            new JournalEvent.NodeFailed("n1", Detail.literal("no message")),
            ANALYSIS.text("detail", ANALYSIS.text("node.failed", "n1"), "no message")),
        arguments(
            new JournalEvent.RuleFailed("n1", Detail.literal("KeyError")),
            ANALYSIS.text("detail", ANALYSIS.text("rule.failed", "n1"), "KeyError")),
        arguments(new JournalEvent.NodeRemoved("n1"), ANALYSIS.text("node.removed", "n1")),
        arguments(
            new JournalEvent.Continued(Map.of(), GossipSettings.DEFAULT),
            ANALYSIS.text("cluster.continued")),
        arguments(
            new JournalEvent.Stepped(new Step.Crash("n1"), 0),
            ANALYSIS.text("step", StepText.of(new Step.Crash("n1")))),
        arguments(new JournalEvent.EventNamed(0, "a"), ANALYSIS.text("event.named", "a")),
        arguments(new JournalEvent.AmnesiaChanged(true), ANALYSIS.text("amnesia.on")),
        arguments(
            new JournalEvent.PeerChanged(
                "n1", "n2", PeerState.GONE, Detail.literal("3 digests unanswered")),
            ANALYSIS.text(
                "detail", ANALYSIS.text("peer.gone", "n1", "n2"), "3 digests unanswered")),
        arguments(
            new JournalEvent.RoundStarted("n1", List.of("n3", "n2"), 1),
            ANALYSIS.text("round", "n1", "n2, n3")),
        arguments(
            new JournalEvent.RoundStarted("n1", List.of(), 1), ANALYSIS.text("round.alone", "n1")),
        arguments(
            new JournalEvent.RoundRescheduled("n1", 2_500_000L),
            ANALYSIS.text("round.moved", "n1")),
        arguments(
            new JournalEvent.TreeChanged("n1", "n2", List.of(N2), true),
            ANALYSIS.text("tree.eager", "n1", "n2", "n2")),
        arguments(
            new JournalEvent.TreeChanged("n1", "n2", List.of(N1), false),
            ANALYSIS.text("tree.lazy", "n1", "n1", "n2")),
        arguments(
            new JournalEvent.StateFilled("n1", 16_384), ANALYSIS.text("state.full", "n1", "16384")),
        arguments(
            new JournalEvent.ActorRenewed(
                "n1", N1, N2, Detail.literal("its history was copied"), null),
            ANALYSIS.text(
                "detail", ANALYSIS.text("actor.renewed", "n1"), "its history was copied")));
  }

  private static Stream<Arguments> links() {
    return Stream.of(
        arguments(
            new JournalEvent.TopologyChanged("ring", Set.of(LINK, LINK.reversed())),
            ANALYSIS.text("topology", StoredText.translate("ring"), 2)),
        arguments(
            faulty(LinkFaults.SEVERED), ANALYSIS.text("detail", LINK, ANALYSIS.text("faults.cut"))),
        arguments(faulty(LinkFaults.NONE), ANALYSIS.text("faults.healthy", LINK)),
        arguments(
            faulty(new LinkFaults(false, 100_000_000, 1_250_000_000, 0.2, 0.015, 1)),
            ANALYSIS.text(
                "detail",
                LINK,
                String.join(
                    ", ",
                    ANALYSIS.text("faults.late", ANALYSIS.text("millis", 100)),
                    ANALYSIS.text("faults.jitter", ANALYSIS.text("seconds", 1.25)),
                    ANALYSIS.text("faults.loses", ANALYSIS.text("percent", 20)),
                    ANALYSIS.text("faults.doubles", ANALYSIS.text("percent", 1.5)),
                    ANALYSIS.text("faults.reorders", ANALYSIS.text("percent", 100))))),
        arguments(
            new JournalEvent.SocketOpened(LINK, 1, 41_000),
            ANALYSIS.text("socket.opened.port", "n1→n2", "41000")),
        arguments(
            new JournalEvent.SocketOpened(LINK, 1, 41_000, "lab7"),
            ANALYSIS.text("socket.opened.proven", "n1→n2", "41000", "lab7")),
        arguments(
            new JournalEvent.SocketClosed(LINK, 1, Detail.of("down")),
            ANALYSIS.text(
                "detail", ANALYSIS.text("socket.closed", "n1→n2"), Detail.of("down").text())));
  }

  private static Stream<Arguments> rest() {
    return Stream.of(
        arguments(
            new JournalEvent.ClusterStarted(Rule.PN, "mesh", 0, 1, false),
            ANALYSIS.text("cluster.fresh", "PN", StoredText.translate("mesh"))),
        arguments(
            new JournalEvent.Forked(12, 3, OperationLedger.EMPTY, null),
            ANALYSIS.text("cluster.forked", "12")),
        arguments(new JournalEvent.Paused(), ANALYSIS.text("paused")),
        arguments(new JournalEvent.DeliveryChanged(true), ANALYSIS.text("delivery.manual")),
        arguments(
            new JournalEvent.Moved(new Step.Deliver("m1", "n3")),
            ANALYSIS.text("move.deliver", "m1", "n3")),
        arguments(new JournalEvent.Resumed(), ANALYSIS.text("resumed")),
        arguments(new JournalEvent.PaceChanged(0, 1), ANALYSIS.text("pace.real")),
        arguments(new JournalEvent.PaceChanged(1_200_000_000L, 1), ANALYSIS.text("pace", "1.2 s")),
        arguments(
            new JournalEvent.BytesRejected(
                "n1", "10.0.0.1:5", "length", Detail.literal("body too long"), 3),
            ANALYSIS.text("bytes.rejected.often", "n1", "10.0.0.1:5", "body too long", 3)),
        arguments(
            new JournalEvent.Warned("n1", Detail.literal("strange")),
            ANALYSIS.text("detail", "n1", "strange")),
        arguments(new JournalEvent.Warned("", Detail.literal("strange")), "strange"),
        arguments(
            new JournalEvent.DiscoveryStarted(
                "http://127.0.0.1:8", true, Detail.literal("port 7 was taken")),
            ANALYSIS.text(
                "detail",
                ANALYSIS.text("discovery.started", "http://127.0.0.1:8"),
                "port 7 was taken")),
        arguments(
            new JournalEvent.DiscoveryStopped("http://127.0.0.1:8"),
            ANALYSIS.text("discovery.stopped", "http://127.0.0.1:8")),
        arguments(
            new JournalEvent.DiscoveryContacted(
                "n1", JournalEvent.DiscoveryRequest.PEERS, true, Detail.of("discovery.peers", "6")),
            ANALYSIS.text(
                "detail",
                ANALYSIS.text("contacted.peers", "n1"),
                Detail.of("discovery.peers", "6").text())),
        arguments(
            new JournalEvent.DiscoveryContacted(
                "n1", JournalEvent.DiscoveryRequest.REGISTER, false, Detail.of("no_answer")),
            ANALYSIS.text(
                "detail",
                ANALYSIS.text("uncontacted.register", "n1"),
                Detail.of("no_answer").text())),
        arguments(
            new JournalEvent.DiscoveryListed("127.0.0.1:9", false),
            ANALYSIS.text("discovery.unlisted", "127.0.0.1:9")));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("events")
  void everyEventIsToldInOneLine(JournalEvent event, String line) {
    assertThat(EventText.line(event)).isEqualTo(line);
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("events")
  void everyEventIsToldInTheLanguageThatIsSpoken(JournalEvent event, String line) {
    Language.set(Language.PSEUDO);

    var foreign = EventText.line(event);

    // What a node warns of is its own sentence.
    assertThat(foreign.replace("strange", "[]")).contains("[").endsWith("]");
    assertThat(Language.inEnglish(() -> EventText.line(event))).isEqualTo(line);
  }

  @Test
  void noEventIsLeftOut() {
    var told = events().map(arguments -> arguments.get()[0].getClass().getName()).toList();

    assertThat(told).containsAll(EventKinds.all().stream().map(Class::getName).toList());
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("events")
  void anEventOnANodesLineIsAboutThatNode(JournalEvent event, String line) {
    assertThat(EventText.nodes(event)).containsAll(EventOwner.of(event).stream().toList());
    assertThat(EventText.nodes(event)).doesNotHaveDuplicates();
    assertThat(EventText.kind(event)).as(line).isNotNull();
  }

  @Test
  void aFrameIsAboutBothItsEnds() {
    assertThat(EventText.nodes(sent(new Message.Push(V3)))).containsExactly("n1", "n2");
    assertThat(EventText.nodes(faulty(LinkFaults.NONE))).containsExactly("n1", "n2");
    assertThat(EventText.nodes(new JournalEvent.Paused())).isEmpty();
  }
}
