package hearsay.journal.spread;

import static hearsay.base.text.Wording.SPREAD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Answers;
import hearsay.journal.Journal;
import hearsay.journal.Journals;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Topology;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RumourTest {
  private static final String STRANGER = "127.0.0.1:9001";

  private static Rumour lastRumour(Journal journal) {
    long position = Journals.last(journal, JournalEvent.OperationsApplied.class);
    return Answers.rumour(journal, position, journal.end()).orElseThrow();
  }

  private static Rumour firstRumour(Journal journal) {
    long position =
        Journals.entries(journal).stream()
            .filter(it -> it.event() instanceof JournalEvent.OperationsApplied)
            .findFirst()
            .orElseThrow()
            .position();
    return Answers.rumour(journal, position, journal.end()).orElseThrow();
  }

  private static Story withStranger(Rule rule) {
    var address = new PeerAddress("127.0.0.1", 9001);
    var state = rule == Rule.PN ? PnCounter.empty() : VersionedCounter.ZERO;
    var actor = new ActorId(STRANGER, 9);
    return Story.of(rule, "n1", "n2", "n3")
        .happens(new JournalEvent.NodeStarted(STRANGER, address, actor, state, true));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aRumourTravelsHopByHop(Rule rule) {
    var story = Story.of(rule, "n1", "n2", "n3", "n4").click("n1", 1);
    var first = story.send("n1", "n2");
    story.deliver(first).tell("n2", "n3").tell("n1", "n3");

    var rumour = lastRumour(Journals.of(story));

    assertThat(rumour.text()).isEqualTo(SPREAD.text("rumour", "+1", "n1"));
    assertThat(rumour.receipts()).containsOnlyKeys("n1", "n2", "n3");
    assertThat(rumour.receipts().get("n1").hop()).isZero();
    assertThat(rumour.receipts().get("n2").frame()).isEqualTo(first);
    assertThat(rumour.receipts().get("n3").hop()).isEqualTo(2);
    assertThat(rumour.receipts().get("n3").from()).isEqualTo("n2");
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aRumourIsFollowedNoFurtherThanAsked(Rule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 1).tell("n1", "n2");
    var journal = Journals.of(story);
    long applied = Journals.last(journal, JournalEvent.OperationsApplied.class);

    assertThat(Answers.rumour(journal, applied, journal.end() - 1).orElseThrow().receipts())
        .containsOnlyKeys("n1");
    assertThat(Answers.rumour(journal, applied + 1, journal.end())).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void theFirstHearingStaysTheFirstThoughMemoryIsLost(Rule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 1);
    var first = story.send("n1", "n2");
    story.deliver(first).crash("n2").start("n2").tell("n1", "n2");

    assertThat(lastRumour(Journals.of(story)).receipts().get("n2").frame()).isEqualTo(first);
  }

  @Test
  void aLostUpdateIsHeardByNobodyThoughTheNumbersAreTheSame() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2", "n3", "n4").click("n1", 1).click("n2", 1);
    story.tell("n1", "n4").tell("n2", "n3").tell("n1", "n3").tell("n4", "n3");

    var rumour = firstRumour(Journals.of(story));

    assertThat(rumour.origin()).isEqualTo("n1");
    assertThat(rumour.receipts()).containsOnlyKeys("n1", "n4");
  }

  @Test
  void underPartZeroARestartFromNothingHoldsNothing() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2", "n3").click("n1", 1);
    story.crash("n1").start("n1").click("n1", 1).tell("n1", "n2");

    assertThat(firstRumour(Journals.of(story)).receipts()).containsOnlyKeys("n1");
  }

  @Test
  void aForeignNodeHasHeardOnceItShowsIt() {
    var story = withStranger(Rule.PN).click("n1", 1);
    var state = (PnCounter) story.node("n1").state();
    var told = story.send("n1", STRANGER, new Message.Delta(state));
    var silent = lastRumour(Journals.of(story));
    story.deliver(story.send(STRANGER, "n3", new Message.State(state)));

    var rumour = lastRumour(Journals.of(story));

    assertThat(silent.receipts()).containsOnlyKeys("n1");
    assertThat(rumour.receipts().get(STRANGER).frame()).isEqualTo(told);
    assertThat(rumour.receipts().get(STRANGER).hop()).isEqualTo(1);
    assertThat(rumour.receipts().get("n3").hop()).isEqualTo(2);
  }

  @Test
  void underPartZeroAForeignNodeThatSaysWhatItWasToldHasHeard() {
    var story = withStranger(Rule.VERSIONED).click("n1", 1);
    var state = (VersionedCounter) story.node("n1").state();
    story.send("n1", STRANGER, new Message.Push(state));
    story.deliver(story.send(STRANGER, "n3", new Message.Push(state)));

    assertThat(lastRumour(Journals.of(story)).receipts()).containsOnlyKeys("n1", STRANGER, "n3");
  }

  @Test
  void aStrangersOwnNewsNeedsNoKnownWay() {
    var story = withStranger(Rule.PN).click("n1", 1);
    var state = (PnCounter) story.node("n1").state();
    story.deliver(story.send(STRANGER, "n3", new Message.State(state)));

    var rumour = lastRumour(Journals.of(story));

    assertThat(rumour.receipts().get(STRANGER).frame()).isNull();
    assertThat(rumour.receipts().get("n3").hop()).isEqualTo(2);
  }

  @Test
  void inARunControllerEveryNodeHearsFromOneThatHadHeard() throws IOException {
    var settings = new ClusterSettings(6, Rule.PN, Topology.RING, 0, 7);
    try (var cluster = Cluster.start(settings)) {
      cluster.nodes().forEach(node -> cluster.operate(node, 1).toCompletableFuture().join());
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> Verdict.of(cluster.journal().latest()) instanceof Verdict.Converged);
      var journal = cluster.journal();

      for (var entry : journal.read(0, (int) journal.end())) {
        if (entry.event() instanceof JournalEvent.OperationsApplied) {
          assertIsATree(Answers.rumour(journal, entry.position(), journal.end()).orElseThrow(), 6);
        }
      }
    }
  }

  private static void assertIsATree(Rumour rumour, int nodes) {
    assertThat(rumour.receipts()).hasSize(nodes);
    rumour
        .receipts()
        .forEach((node, heard) -> {
          if (heard.from() == null) {
            assertThat(node).isEqualTo(rumour.origin());
          } else {
            var sender = rumour.receipts().get(heard.from());
            assertThat(heard.hop()).isEqualTo(sender.hop() + 1);
            assertThat(heard.position()).isGreaterThan(sender.position());
          }
        });
  }

  @Test
  void whoHoldsAForgottenOperationOfTheSameNumberHasNotHeardOfTheNewOne() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3", "n4");
    story.happens(new JournalEvent.AmnesiaChanged(true));
    story.click("n1", 1).tell("n1", "n2").crash("n1").recover("n1", PnCounter.empty());
    story.click("n1", 1).tell("n1", "n2").tell("n2", "n3").tell("n1", "n4");

    assertThat(lastRumour(Journals.of(story)).receipts()).containsOnlyKeys("n1", "n4");
  }
}
