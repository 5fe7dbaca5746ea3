package hearsay.cluster.process;

import static hearsay.base.text.Wording.CLUSTER;
import static hearsay.base.text.Wording.PROCESS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.Engine;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingException;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.snapshot.NodeSnapshot;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An engine that others wrote, here [TinyEngine], behind the same port as our own.
@Tag("long")
class ProcessClusterTest {
  @TempDir private static Path directory;
  private static Engine cluster;

  @BeforeAll
  static void start() throws IOException {
    cluster = TinyEngine.in(directory).start(ClusterSettings.of(3));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void whatOneNodeCountsAllSeeAndTheJournalTellsHowTheyHeard() {
    var outcome = cluster.operate("n1", 2).join();

    assertThat(outcome).isInstanceOf(Outcome.Acknowledged.class);
    awaitAgreement();
    assertThat(taught()).isNotEmpty().allMatch(frame -> !frame.after().equals(frame.before()));
  }

  @Test
  void cutNodesCountApartAndMeetOnceHealed() {
    cluster.linkEditor().partition(List.of(Set.of("n3")));
    cluster.operate("n3", 5).join();
    assertThat(value("n3")).isNotEqualTo(value("n1"));

    cluster.linkEditor().healAll();

    awaitAgreement();
  }

  @Test
  void crashedNodeIsGoneForGoodAndComesBackAsSomebodyElse() throws IOException {
    var before = cluster.journal().latest().node("n2").orElseThrow();

    cluster.crash("n2");

    assertThat(cluster.journal().latest().node("n2").orElseThrow().isRunning()).isFalse();
    assertThat(cluster.operate("n2", 1).join()).isInstanceOf(Outcome.Refused.class);

    cluster.restart("n2");

    var after = cluster.journal().latest().node("n2").orElseThrow();
    assertThat(after.address()).isEqualTo(before.address());
    assertThat(after.actor()).isNotEqualTo(before.actor());
    awaitAgreement();
  }

  @Test
  void nodeThatIsKilledByOthersIsToldOf() throws IOException {
    var name = cluster.addNode();
    awaitAgreement();
    var actor = cluster.journal().latest().node(name).orElseThrow().actor();

    ProcessHandle.of(actor.incarnation()).orElseThrow().destroyForcibly();

    await(name + " is missed")
        .atMost(30, SECONDS)
        .until(() -> !cluster.journal().latest().node(name).orElseThrow().isRunning());
    cluster.removeNode(name);
    assertThat(cluster.nodes()).doesNotContain(name);
  }

  @Test
  void whatItCannotDoIsRefusedByName() {
    var oneWay = Map.of(new Link("n1", "n2"), LinkFaults.SEVERED);

    assertThatThrownBy(() -> cluster.linkEditor().setFaults(oneWay))
        .hasMessage(PROCESS.text("cut"));
    assertThat(cluster.faults(new Link("n1", "n2"))).isEqualTo(LinkFaults.NONE);
    assertThatThrownBy(() -> cluster.asCluster().time())
        .hasMessage(CLUSTER.text("refused.engine", "Tiny 1"));
    assertThatThrownBy(() -> cluster.startAnother(ClusterSettings.of(1).withRule(Rule.VERSIONED)))
        .hasMessage(PROCESS.text("rule", "Tiny 1"));
    assertThatThrownBy(() -> cluster.withOptions(Map.of("speed", "high")))
        .hasMessage("Tiny 1 has no setting 'speed'; available settings: mood");
    assertThatThrownBy(() -> cluster.withOptions(Map.of("mood", "sad")))
        .hasMessage("'mood' must be one of calm, wild, not 'sad'");
  }

  @Test
  void whatHappenedIsASessionAsAnyOther() throws IOException, RecordingException {
    cluster.operate("n1", 1).join();
    awaitAgreement();
    var file = directory.resolve("session.hearsay");

    RecordingFile.write(file, new Recording(cluster.journal(), List.of(), Map.of(), 0), done -> {});

    var last = RecordingFile.read(file, done -> {}).journal().latest();
    assertThat(last.isAgreed()).isTrue();
    assertThat(last.node("n1").orElseThrow().shownValue()).isEqualTo(value("n1"));
  }

  @Test
  void missingEngineSaysHowToGetIt() {
    assertThatThrownBy(() -> EngineHome.find("pekko", directory.resolve("nowhere")))
        .hasMessageContaining("no engine 'pekko' in")
        .hasMessageContaining("mvn -Pengines package")
        .hasMessageContaining("--engine-home");
  }

  private static void awaitAgreement() {
    await("all say the same")
        .atMost(30, SECONDS)
        .until(() -> cluster.journal().latest().isAgreed());
  }

  private static BigInteger value(String node) {
    return cluster.journal().latest().node(node).map(NodeSnapshot::shownValue).orElseThrow();
  }

  private static List<JournalEvent.FrameDelivered> taught() {
    var journal = cluster.journal();
    return journal.read(0, (int) journal.end()).stream()
        .map(entry -> entry.event())
        .filter(JournalEvent.FrameDelivered.class::isInstance)
        .map(JournalEvent.FrameDelivered.class::cast)
        .filter(frame -> frame.reception() == Reception.CHANGED)
        .collect(Collectors.toList());
  }
}
