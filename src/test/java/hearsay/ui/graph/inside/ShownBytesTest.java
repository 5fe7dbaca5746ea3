package hearsay.ui.graph.inside;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.Clusters;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.landing.LandingFinder;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.story.Stories;
import hearsay.ui.model.bytes.MessageBytes;
import hearsay.ui.model.presentation.Concealed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShownBytesTest {
  private static final Texts BYTES = Texts.of(ShownBytes.class, "bytes");
  private static final Message PUSH = new Message.Push(new VersionedCounter(1, 1));
  private static final Message PULL = new Message.Pull(new VersionedCounter(0, 0));

  private final Story story = Story.of(Rule.VERSIONED, "n1", "n2", "n3");

  @Test
  void newsStaysWhileRoutineMessagesPassAndAfterItHasArrived() {
    story.click("n1", 1);
    var first = story.send("n1", "n2", PUSH);
    var second = story.send("n1", "n3", PUSH);
    story.send("n3", "n2", PULL);
    assertThat(title(null)).startsWith("PUSH from n1 to n2");

    story.deliver(first).lose(second).send("n2", "n1", PULL);
    assertThat(title(null)).isEqualTo("PUSH from n1 to n2: 13 bytes");
  }

  @Test
  void aMessageThatIsNoLongerDrawnIsCalledEarlierUntilTheNextIsTold() {
    story.deliver(story.click("n1", 1).send("n1", "n2", PUSH)).click("n2", 1);
    assertThat(title(null)).isEqualTo(BYTES.get("earlier", "PUSH from n1 to n2: 13 bytes"));

    story.send("n2", "n3", new Message.Push(new VersionedCounter(2, 2)));
    assertThat(title(null)).isEqualTo("PUSH from n2 to n3: 13 bytes");
  }

  @Test
  void aPullThatFollowsAPushWithTheSameStateBringsNoNews() {
    story.click("n1", 1).send("n1", "n2", PUSH);
    story.send("n1", "n2", new Message.Pull(new VersionedCounter(1, 1)));

    assertThat(title(null)).startsWith("PUSH");
  }

  @Test
  void aPickedMessageComesBeforeNews() {
    var routine = story.send("n3", "n2", PULL);
    story.deliver(routine).click("n1", 1).send("n1", "n2", PUSH);

    assertThat(title(routine)).isEqualTo("PULL from n3 to n2: 13 bytes (selected, earlier)");
  }

  @Test
  void beforeAnyNewsTheExchangeBeingToldIsShownUnlessTrafficIsConcealed() {
    assertThat(title(null)).isEqualTo(BYTES.get("none"));

    story.send("n3", "n2", PULL);

    assertThat(title(null)).startsWith("PULL from n3 to n2");
    assertThat(panel(null, Concealed.TRAFFIC).title()).isEqualTo(BYTES.get("none"));
  }

  @ParameterizedTest
  @CsvSource({
    "'n1+1>m1; keep m1', PUSH from n1 to n2 and n3",
    "'n1+1>m1; m1>n3; keep m1 to n2', PUSH from n1 to n3"
  })
  void theTitleNamesEveryNodeForWhichTheBytesWait(String steps, String title) throws Exception {
    var journal = Stories.record(Rule.VERSIONED, "nodes 3; " + steps).journal();

    assertThat(latest(journal).title()).startsWith(title + ":");
  }

  @Test
  void anOpenQuestionHidesTheLengthButNotTheBytes() throws Exception {
    var journal = Stories.record(Rule.VERSIONED, "n1+1>m1; m1>n2").journal();
    var shown = new ShownBytes();
    var name = BYTES.get("title", "PUSH", "n1", "n2");

    var asking = at(shown, journal, journal.latest(), null, Set.of(Concealed.CONCLUSIONS));
    var answered = at(shown, journal, journal.latest(), null, Set.of());

    assertThat(((BytesPanel) asking).title()).isEqualTo(name);
    assertThat(((BytesPanel) asking).bytes()).isNotNull();
    assertThat(((BytesPanel) answered).title()).isEqualTo(BYTES.get("length", name, 13));
  }

  @Test
  void concealedStatesHideTheBytes() {
    var frame = story.click("n1", 1).send("n1", "n2", PUSH);

    assertThat(panel(frame, Concealed.STATE))
        .isEqualTo(new BytesPanel(BYTES.get("hidden"), null, ShortNames.NONE));
  }

  @Test
  void theSendersAddressIsTheOneThatItHadWhenItSent() {
    var address = Objects.requireNonNull(story.node("n1").address());
    var frame = new FrameKey(99, 1, 0);
    int size = Codec.encode(new Frame(address, PUSH)).length;
    var moved = Map.of("n1", new PeerAddress("127.0.0.1", address.port() + 7));
    story.happens(new JournalEvent.FrameSent(frame, new Link("n1", "n2"), PUSH, size));
    story.happens(new JournalEvent.Continued(moved, GossipSettings.DEFAULT));
    assertThat(sender(frame)).isEqualTo(address.toString());

    story.remove("n1");
    assertThat(sender(frame)).isEqualTo(address.toString());
  }

  @Test
  void aMessageOfAnotherSizeThanItsEncodingShowsNoBytes() {
    var frame = new FrameKey(99, 1, 0);
    story.happens(new JournalEvent.FrameSent(frame, new Link("n1", "n2"), PUSH, 200));

    assertThat(panel(frame)).isEqualTo(new BytesPanel(BYTES.get("unknown"), null, ShortNames.NONE));
  }

  @Test
  void manualModeShowsWhatTheLastStepSentOrDeliveredAlsoAfterAJump() throws IOException {
    try (var cluster =
        Cluster.start(Clusters.settings(3).withRule(Rule.VERSIONED).withManual(true))) {
      var journal = cluster.journal();
      cluster.manual().send("n1");
      cluster.manual().send("n2");
      assertThat(latest(journal).title()).startsWith("PUSH from n2 to n1");

      var link = new Link("n1", "n3");
      var waiting = journal.latest().waiting().stream().filter(it -> it.link().equals(link));
      cluster.manual().deliver(waiting.findAny().orElseThrow().frame());
      assertThat(latest(journal).title()).startsWith("PUSH from n1 to n3");

      cluster.manual().setOn(false);
      cluster.operate("n3", 1).join();
      Clusters.awaitValue(cluster, 1);
      assertJumpsChangeNothing(journal.recordedUntil(journal.end()));
    }
  }

  private static void assertJumpsChangeNothing(Journal journal) {
    var following = new ShownBytes();
    var followed = new ArrayList<Panel>();
    for (long at = 0; at <= journal.end(); at++) {
      followed.add(at(following, journal, journal.snapshotAt(at), null, Set.of()));
    }
    for (int at = followed.size() - 1; at >= 0; at--) {
      var now = journal.snapshotAt(at);
      assertThat(followed.get(at))
          .isEqualTo(at(following, journal, now, null, Set.of()))
          .isEqualTo(at(new ShownBytes(), journal, now, null, Set.of()));
    }
  }

  static Panel at(
      ShownBytes shown,
      Journal journal,
      ClusterSnapshot now,
      @Nullable FrameKey picked,
      Set<Concealed> concealed) {
    var tellsRoutine = !concealed.contains(Concealed.TRAFFIC);
    var landings = new LandingFinder().at(journal, now, now.atNanos(), tellsRoutine);
    return shown.at(journal, now, landings, picked, concealed);
  }

  private static BytesPanel latest(Journal journal) {
    return (BytesPanel) at(new ShownBytes(), journal, journal.latest(), null, Set.of());
  }

  private String sender(FrameKey frame) {
    MessageBytes bytes = Objects.requireNonNull(panel(frame).bytes());
    return bytes.sender().getLast().value();
  }

  /// The story gives every message the same size, which is replaced by that of a later frame.
  private BytesPanel panel(@Nullable FrameKey picked, Concealed... concealed) {
    var journal = new Journal(() -> 0);
    for (var entry : story.entries()) {
      journal.append(
          entry.event() instanceof JournalEvent.FrameSent it && it.frame().connection() != 99
              ? new JournalEvent.FrameSent(it.frame(), it.link(), it.message(), 14)
              : entry.event());
    }
    return (BytesPanel) at(new ShownBytes(), journal, journal.latest(), picked, Set.of(concealed));
  }

  private String title(@Nullable FrameKey picked) {
    return panel(picked).title();
  }
}
