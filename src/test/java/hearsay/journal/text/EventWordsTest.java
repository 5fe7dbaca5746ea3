package hearsay.journal.text;

import static hearsay.base.text.Wording.EVENT_TEXT;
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
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.EventKinds;
import hearsay.journal.event.EventOwner;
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
    return Stream.of(requests(), operations(), frames(), nodes(), links(), rounds(), rest())
        .flatMap(each -> each);
  }

  private static Stream<Arguments> rounds() {
    return Stream.of(
        arguments(
            new JournalEvent.GossipChanged(GossipMode.of(GossipStyle.PUSH), true, 1),
            EVENT_TEXT.text("gossip.manual", EVENT_TEXT.text("gossip.style.push"))),
        arguments(new JournalEvent.GossipRoundBegan(3), EVENT_TEXT.text("gossip.began", 3)),
        arguments(new JournalEvent.GossipRoundEnded(3), EVENT_TEXT.text("gossip.ended", 3)),
        arguments(
            new JournalEvent.UselessRounds("n1", 2), EVENT_TEXT.text("gossip.useless", "n1", 2)));
  }

  private static Stream<Arguments> operations() {
    return Stream.of(
        arguments(
            new JournalEvent.ClockChanged("n1", -2_000),
            EVENT_TEXT.text("clock.slow", "n1", EVENT_TEXT.text("seconds", 2))),
        arguments(
            new JournalEvent.OperationClicked("n1", Operation.of(-1), 1),
            EVENT_TEXT.text("operation.clicked", "−1", "n1")),
        arguments(
            new JournalEvent.OperationsApplied("n1", 5, 1, PnCounter.empty(), FOUR),
            EVENT_TEXT.text("operation.counted", "n1", "+5 −1", "4")),
        arguments(
            new JournalEvent.OperationsRefused("n1", 0, 1, Detail.literal("the counter is 0")),
            EVENT_TEXT.text(
                "detail", EVENT_TEXT.text("operation.refused", "n1", "−1"), "the counter is 0")),
        arguments(
            new JournalEvent.OperationsInDoubt("n1", 1, 0, Detail.literal("disk full")),
            EVENT_TEXT.text(
                "detail", EVENT_TEXT.text("operation.doubt", "n1", "+1"), "disk full")));
  }

  private static Stream<Arguments> frames() {
    var summary = StateDigest.of(N1, FOUR);
    return Stream.of(
        arguments(
            sent(new Message.Delta(FOUR)),
            EVENT_TEXT.text("frame.sent", "n1", "n2", EVENT_TEXT.text("content.delta", 1), 40)),
        arguments(
            sent(new Message.State(PnCounter.empty())),
            EVENT_TEXT.text("frame.sent", "n1", "n2", EVENT_TEXT.text("content.state", 0), 40)),
        arguments(
            sent(new Message.Request(null, null, FOUR)),
            EVENT_TEXT.text("frame.sent", "n1", "n2", EVENT_TEXT.text("content.request", 1), 40)),
        arguments(
            sent(new Message.Push(V3)),
            EVENT_TEXT.text("frame.sent", "n1", "n2", EVENT_TEXT.text("content.push", "v3:1"), 40)),
        arguments(
            sent(new Message.Pull(V3)),
            EVENT_TEXT.text("frame.sent", "n1", "n2", EVENT_TEXT.text("content.pull", "v3:1"), 40)),
        arguments(
            sent(new Message.Digest(summary)),
            EVENT_TEXT.text("frame.sent", "n1", "n2", EVENT_TEXT.text("content.digest", "6"), 40)),
        arguments(
            sent(new Message.DigestAck(summary)),
            EVENT_TEXT.text(
                "frame.sent", "n1", "n2", EVENT_TEXT.text("content.digest_ack", "6"), 40)),
        arguments(
            sent(new Message.Prune(List.of(N1))),
            EVENT_TEXT.text("frame.sent", "n1", "n2", EVENT_TEXT.text("kind.prune"), 40)),
        arguments(
            sent(new Message.Graft(List.of(N1))),
            EVENT_TEXT.text("frame.sent", "n1", "n2", EVENT_TEXT.text("kind.graft"), 40)),
        arguments(
            new JournalEvent.FrameUnsent(LINK, MessageKind.DIGEST, Detail.of("cut")),
            EVENT_TEXT.text(
                "detail",
                EVENT_TEXT.text("frame.unsent", "n1", "n2", EVENT_TEXT.text("kind.digest")),
                Detail.of("cut").text())),
        arguments(
            new JournalEvent.FrameHeld(COPY, LINK, MessageKind.DELTA, 1_500_000_000L),
            EVENT_TEXT.text(
                "frame.held",
                EVENT_TEXT.text("frame.duplicate", EVENT_TEXT.text("kind.delta")),
                "n1",
                "n2")),
        arguments(
            delivered(FRAME, Reception.CHANGED, ""),
            EVENT_TEXT.text("frame.taught", "n2", "n1", EVENT_TEXT.text("kind.delta"), "4")),
        arguments(
            delivered(COPY, Reception.KNEW, ""),
            EVENT_TEXT.text(
                "frame.knew",
                "n2",
                "n1",
                EVENT_TEXT.text("frame.duplicate", EVENT_TEXT.text("kind.delta")))),
        arguments(
            delivered(FRAME, Reception.REFUSED, "version 3 is not higher"),
            EVENT_TEXT.text(
                "detail",
                EVENT_TEXT.text("frame.refused", "n2", "n1", EVENT_TEXT.text("kind.delta")),
                "version 3 is not higher")),
        arguments(
            delivered(FRAME, Reception.IGNORED, "another rule"),
            EVENT_TEXT.text(
                "detail",
                EVENT_TEXT.text("frame.ignored", "n2", "n1", EVENT_TEXT.text("kind.delta")),
                "another rule")),
        arguments(
            new JournalEvent.FrameLost(FRAME, LINK, Detail.of("closed")),
            EVENT_TEXT.text(
                "detail", EVENT_TEXT.text("frame.lost", "n1", "n2"), Detail.of("closed").text())));
  }

  private static Stream<Arguments> nodes() {
    return Stream.of(
        arguments(
            new JournalEvent.NodeStarted("n1", ADDRESS, N1, PnCounter.empty(), false),
            EVENT_TEXT.text("node.started.empty", "n1", "127.0.0.1:7001")),
        arguments(
            new JournalEvent.NodeStarted("n1", ADDRESS, N1, FOUR, false),
            EVENT_TEXT.text("node.started", "n1", "127.0.0.1:7001", "4")),
        arguments(
            new JournalEvent.NodeStarted("127.0.0.1:9", ADDRESS, N1, FOUR, true),
            EVENT_TEXT.text("node.came", "127.0.0.1:9")),
        arguments(
            new JournalEvent.LogRecovered("n1", 1, Detail.NONE),
            EVENT_TEXT.text("log.read", "n1", 1)),
        arguments(
            new JournalEvent.LogRecovered("n1", 7, Detail.literal("a torn record")),
            EVENT_TEXT.text("log.read.partly", "n1", 7, "a torn record")),
        arguments(
            new JournalEvent.LogAppended("n1", 3, N1, FOUR),
            EVENT_TEXT.text("log.written", "n1", "3")),
        arguments(new JournalEvent.NodeCrashed("n1"), EVENT_TEXT.text("node.crashed", "n1")),
        arguments(new JournalEvent.DiskErased("n1"), EVENT_TEXT.text("node.erased", "n1")),
        arguments(
            new JournalEvent.NodeFailed("n1", Detail.literal("no message")),
            EVENT_TEXT.text("detail", EVENT_TEXT.text("node.failed", "n1"), "no message")),
        arguments(
            new JournalEvent.RuleFailed("n1", Detail.literal("KeyError")),
            EVENT_TEXT.text("detail", EVENT_TEXT.text("rule.failed", "n1"), "KeyError")),
        arguments(new JournalEvent.NodeRemoved("n1"), EVENT_TEXT.text("node.removed", "n1")),
        arguments(
            new JournalEvent.Continued(Map.of(), GossipSettings.DEFAULT),
            EVENT_TEXT.text("cluster.continued")),
        arguments(
            new JournalEvent.Stepped(new Step.Crash("n1"), 0),
            EVENT_TEXT.text("step", StepText.of(new Step.Crash("n1")))),
        arguments(new JournalEvent.EventNamed(0, "a"), EVENT_TEXT.text("event.named", "a")),
        arguments(
            new JournalEvent.SidesNamed(Map.of("n1", "West", "n2", "West")),
            EVENT_TEXT.text("sides.named", "West")),
        arguments(new JournalEvent.AmnesiaChanged(true), EVENT_TEXT.text("amnesia.on")),
        arguments(
            new JournalEvent.PeerChanged(
                "n1", "n2", PeerState.GONE, Detail.literal("3 digests unanswered")),
            EVENT_TEXT.text(
                "detail", EVENT_TEXT.text("peer.gone", "n1", "n2"), "3 digests unanswered")),
        arguments(
            new JournalEvent.RoundStarted("n1", List.of("n3", "n2"), 1),
            EVENT_TEXT.text("round", "n1", "n2, n3")),
        arguments(
            new JournalEvent.RoundStarted("n1", List.of(), 1),
            EVENT_TEXT.text("round.alone", "n1")),
        arguments(
            new JournalEvent.RoundRescheduled("n1", 2_500_000L),
            EVENT_TEXT.text("round.moved", "n1")),
        arguments(
            new JournalEvent.TreeChanged("n1", "n2", List.of(N2), true),
            EVENT_TEXT.text("tree.eager", "n1", "n2", "n2")),
        arguments(
            new JournalEvent.TreeChanged("n1", "n2", List.of(N1), false),
            EVENT_TEXT.text("tree.lazy", "n1", "n1", "n2")),
        arguments(
            new JournalEvent.StateFilled("n1", 16_384),
            EVENT_TEXT.text("state.full", "n1", "16384")),
        arguments(
            new JournalEvent.ActorRenewed(
                "n1", N1, N2, Detail.literal("its history was copied"), null),
            EVENT_TEXT.text(
                "detail", EVENT_TEXT.text("actor.renewed", "n1"), "its history was copied")));
  }

  private static Stream<Arguments> links() {
    return Stream.of(
        arguments(
            new JournalEvent.TopologyChanged("ring", Set.of(LINK, LINK.reversed())),
            EVENT_TEXT.text("topology", StoredText.translate("ring"), 2)),
        arguments(
            faulty(LinkFaults.SEVERED),
            EVENT_TEXT.text("detail", LINK, EVENT_TEXT.text("faults.cut"))),
        arguments(faulty(LinkFaults.NONE), EVENT_TEXT.text("faults.healthy", LINK)),
        arguments(
            faulty(new LinkFaults(false, 100_000_000, 1_250_000_000, 0.2, 0.015, 1)),
            EVENT_TEXT.text(
                "detail",
                LINK,
                String.join(
                    ", ",
                    EVENT_TEXT.text("faults.late", EVENT_TEXT.text("millis", 100)),
                    EVENT_TEXT.text("faults.jitter", EVENT_TEXT.text("seconds", 1.25)),
                    EVENT_TEXT.text("faults.loses", EVENT_TEXT.text("percent", 20)),
                    EVENT_TEXT.text("faults.doubles", EVENT_TEXT.text("percent", 1.5)),
                    EVENT_TEXT.text("faults.reorders", EVENT_TEXT.text("percent", 100))))),
        arguments(
            new JournalEvent.SocketOpened(LINK, 1, 41_000),
            EVENT_TEXT.text("socket.opened.port", "n1→n2", "41000")),
        arguments(
            new JournalEvent.SocketOpened(LINK, 1, 41_000, "lab7"),
            EVENT_TEXT.text("socket.opened.proven", "n1→n2", "41000", "lab7")),
        arguments(
            new JournalEvent.SocketClosed(LINK, 1, Detail.of("down")),
            EVENT_TEXT.text(
                "detail", EVENT_TEXT.text("socket.closed", "n1→n2"), Detail.of("down").text())));
  }

  private static Stream<Arguments> rest() {
    return Stream.of(
        arguments(
            new JournalEvent.ClusterStarted(Rule.PN, "mesh", 0, 1, false),
            EVENT_TEXT.text("cluster.fresh", "PN", StoredText.translate("mesh"))),
        arguments(
            new JournalEvent.Forked(12, 3, OperationLedger.EMPTY, null),
            EVENT_TEXT.text("cluster.forked", "12")),
        arguments(new JournalEvent.Paused(), EVENT_TEXT.text("paused")),
        arguments(new JournalEvent.DeliveryChanged(true), EVENT_TEXT.text("delivery.manual")),
        arguments(
            new JournalEvent.Moved(new Step.Deliver("m1", "n3")),
            EVENT_TEXT.text("move.deliver", "m1", "n3")),
        arguments(new JournalEvent.Resumed(), EVENT_TEXT.text("resumed")),
        arguments(new JournalEvent.PaceChanged(0, 1), EVENT_TEXT.text("pace.real")),
        arguments(
            new JournalEvent.PaceChanged(1_200_000_000L, 1), EVENT_TEXT.text("pace", "1.2 s")),
        arguments(
            new JournalEvent.BytesRejected(
                "n1", "10.0.0.1:5", "length", Detail.literal("body too long"), 3),
            EVENT_TEXT.text("bytes.rejected.often", "n1", "10.0.0.1:5", "body too long", 3)),
        arguments(
            new JournalEvent.Warned("n1", Detail.literal("strange")),
            EVENT_TEXT.text("detail", "n1", "strange")),
        arguments(new JournalEvent.Warned("", Detail.literal("strange")), "strange"),
        arguments(
            new JournalEvent.DiscoveryStarted(
                "http://127.0.0.1:8", true, Detail.literal("port 7 was taken")),
            EVENT_TEXT.text(
                "detail",
                EVENT_TEXT.text("discovery.started", "http://127.0.0.1:8"),
                "port 7 was taken")),
        arguments(
            new JournalEvent.DiscoveryStopped("http://127.0.0.1:8"),
            EVENT_TEXT.text("discovery.stopped", "http://127.0.0.1:8")),
        arguments(
            new JournalEvent.DiscoveryContacted(
                "n1", JournalEvent.DiscoveryRequest.PEERS, true, Detail.of("discovery.peers", "6")),
            EVENT_TEXT.text(
                "detail",
                EVENT_TEXT.text("contacted.peers", "n1"),
                Detail.of("discovery.peers", "6").text())),
        arguments(
            new JournalEvent.DiscoveryContacted(
                "n1", JournalEvent.DiscoveryRequest.REGISTER, false, Detail.of("no_answer")),
            EVENT_TEXT.text(
                "detail",
                EVENT_TEXT.text("uncontacted.register", "n1"),
                Detail.of("no_answer").text())),
        arguments(
            new JournalEvent.DiscoveryListed("127.0.0.1:9", false),
            EVENT_TEXT.text("discovery.unlisted", "127.0.0.1:9")));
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
