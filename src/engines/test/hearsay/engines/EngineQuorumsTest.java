package hearsay.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.Cluster;
import hearsay.cluster.Engine;
import hearsay.cluster.process.EngineHome;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import hearsay.teach.lesson.ReleasedLessons;
import hearsay.teach.lesson.play.LessonRun;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The same quorum writes and reads have the same outcomes on both engines.
@Tag("long")
class EngineQuorumsTest {
  @Test
  void hearsayServesOnlyTheMajority() throws IOException {
    try (var cluster = Cluster.start(ClusterSettings.of(3))) {
      play(cluster);
    }
  }

  @Test
  void pekkoServesOnlyTheMajorityAndRefusesLinearizableReads() throws IOException {
    try (var cluster = pekko().start(ClusterSettings.of(3))) {
      play(cluster);

      var linearizable = new Consistency(ConsistencyLevel.MAJORITY, ConsistencyLevel.LINEARIZABLE);
      assertThatIllegalArgumentException().isThrownBy(() -> cluster.setConsistency(linearizable));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cant-have-it-all",
        "stale-read",
        "timeout-and-retry",
        "last-ticket",
        "crashed-or-cut-off"
      })
  void lessonHasTheSameAnswersOnBothEngines(String id) throws IOException {
    var lesson = ReleasedLessons.of(id);

    var report = LessonRun.play(lesson, pekko(), 1);

    assertThat(report.isSuccess()).as("%s", report).isTrue();
    assertThat(report.questions()).isEqualTo(LessonRun.play(lesson, 1).questions());
  }

  private static EngineHome pekko() throws IOException {
    return EngineHome.find("pekko", Path.of(System.getProperty("hearsay.engines"), "pekko"));
  }

  private static void play(Engine cluster) {
    cluster.setConsistency(Consistency.MAJORITY);
    assertRead(cluster, "n3", Status.CONFIRMED, 0);

    cluster.linkEditor().partition(List.of(Set.of("n3")));
    assertThat(write(cluster, "n1", 1)).isEqualTo(Status.CONFIRMED);
    assertRead(cluster, "n2", Status.CONFIRMED, 1);
    assertThat(write(cluster, "n3", 10)).isEqualTo(Status.UNKNOWN);
    assertThat(cluster.read("n3").join().status()).isEqualTo(Status.FAILED);
    cluster.setConsistency(Consistency.EVENTUAL);
    assertRead(cluster, "n3", Status.STALE, 10);

    cluster.linkEditor().healAll();
    cluster.setConsistency(new Consistency(ConsistencyLevel.ALL, ConsistencyLevel.ALL));
    assertRead(cluster, "n1", Status.CONFIRMED, 11);
    assertThat(write(cluster, "n2", -1)).isEqualTo(Status.CONFIRMED);

    cluster.crash("n3");
    assertThat(write(cluster, "n1", 1)).as("a crashed node counts in N").isEqualTo(Status.UNKNOWN);
    assertThat(cluster.read("n3").join().status()).isEqualTo(Status.FAILED);
    assertThat(cluster.journal().read(0, (int) cluster.journal().end()))
        .map(entry -> entry.event())
        .noneMatch(JournalEvent.Warned.class::isInstance)
        .filteredOn(JournalEvent.FrameSent.class::isInstance)
        .map(event -> ((JournalEvent.FrameSent) event).message().kind())
        .contains(
            MessageKind.WRITE, MessageKind.WRITE_ACK, MessageKind.READ, MessageKind.READ_REPLY);
  }

  private static Status write(Engine cluster, String node, int amount) {
    assertThat(cluster.operate(node, amount).join()).isInstanceOf(Outcome.Acknowledged.class);
    return await()
        .until(
            () -> cluster.journal().latest().requests().lastWrite(node).orElseThrow(),
            request -> !request.isWaiting())
        .status();
  }

  private static void assertRead(Engine cluster, String node, Status status, int value) {
    var read = cluster.read(node).join();
    assertThat(read.status()).isEqualTo(status);
    assertThat(read.value()).contains(BigInteger.valueOf(value));
  }
}
