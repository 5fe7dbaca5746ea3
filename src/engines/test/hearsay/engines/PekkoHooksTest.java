package hearsay.engines;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.Engine;
import hearsay.cluster.process.EngineHome;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.JournalEvent.FrameSent;
import hearsay.journal.event.Link;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// What Pekko does not promise and a new version may change: one test for each of its internal
/// interfaces that a node relies on.
class PekkoHooksTest {
  private static Engine cluster;

  @BeforeAll
  static void start() throws IOException {
    cluster =
        EngineHome.find("pekko", Path.of(System.getProperty("hearsay.engines"), "pekko"))
            .start(ClusterSettings.of(2));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void instrumentSeesWhatAMessageCarriesAndItsNumberTravelsWithIt() {
    cluster.operate("n1", 1).join();

    await()
        .atMost(30, SECONDS)
        .until(() ->
            events(FrameDelivered.class)
                .filter(arrived -> arrived.reception() == Reception.CHANGED)
                .anyMatch(arrived ->
                    events(FrameSent.class)
                        .filter(sent -> sent.frame().equals(arrived.frame()))
                        .anyMatch(sent ->
                            sent.message() instanceof Message.Delta
                                || sent.message() instanceof Message.State)));
    assertThat(events(JournalEvent.Warned.class)).as("nothing is heard by another way").isEmpty();
  }

  @Test
  void testModeDropsAllMessagesOfALinkAndLetsThemPassAgain() {
    var ways = Set.of(new Link("n1", "n2"), new Link("n2", "n1"));
    cluster.linkEditor().sever(ways);
    var before = cluster.journal().latest().node("n2").orElseThrow().shownValue();
    cluster.operate("n1", 7).join();
    await()
        .atMost(30, SECONDS)
        .until(() ->
            events(JournalEvent.PeerChanged.class)
                .anyMatch(seen -> seen.state() == hearsay.engine.node.peer.PeerState.SUSPECT));
    assertThat(cluster.journal().latest().node("n2").orElseThrow().shownValue()).isEqualTo(before);

    cluster.linkEditor().heal(ways);

    await().atMost(30, SECONDS).until(() -> cluster.journal().latest().isAgreed());
  }

  private static <T extends JournalEvent> Stream<T> events(Class<T> type) {
    var journal = cluster.journal();
    return journal.read(0, (int) journal.end()).stream()
        .map(entry -> entry.event())
        .filter(type::isInstance)
        .map(type::cast);
  }
}
