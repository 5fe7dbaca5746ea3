package hearsay.verify.rule;

import static hearsay.cluster.Clusters.awaitConverged;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Clusters;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.Tally;
import hearsay.journal.Journal;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Anomalies;
import hearsay.journal.verdict.Verdict;
import hearsay.story.Stories;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Stories of the operation-based counter on real sockets, and what the journal says about them.
class OperationStoriesTest {
  private static Journal play(DeliveryOrder order, String story) throws Exception {
    return Stories.record(order.rule(), story).journal();
  }

  private static Broadcasts end(DeliveryOrder order, String story) throws Exception {
    return play(order, story).latest().broadcasts().orElseThrow();
  }

  private static List<String> names(Broadcasts now, List<StampedOperation> operations) {
    return operations.stream().map(it -> now.name(it).orElseThrow()).toList();
  }

  private static String atN3(ClusterSnapshot snapshot) {
    var now = snapshot.broadcasts().orElseThrow();
    var n3 = snapshot.nodes().get("n3");
    return n3.state().asCounter().value() + " " + names(now, now.buffer(n3).buffered());
  }

  @ParameterizedTest
  @MethodSource("hearsay.engine.crdt.DeliveryStories#all")
  void storyGivesTheTextbookResult(String story, DeliveryOrder order, String expected)
      throws Exception {
    assertThat(atN3(play(order, story).latest())).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"FIFO, [m2]", "CAUSAL, '[m1, m2]'"})
  void bufferedOperationAwaitsWhatTheOrderRequires(DeliveryOrder order, String awaited)
      throws Exception {
    var now = end(order, "n1+1>m1 m1>n2 n2+1>m2 n2+1>m3 n2+1>m4 m4>n3 m3>n3");
    var n3 = now.snapshot().nodes().get("n3");
    var m4 = now.buffer(n3).buffered().getFirst();

    assertThat(names(now, now.awaited(n3, m4))).hasToString(awaited);
    assertThat(now.text(m4.vector())).isEqualTo("(1, 3, 0)");
  }

  @ParameterizedTest
  @CsvSource({
    "ARRIVAL, n1+1>m1 n1+1>m2 m2>n3, '[m2, m1]'",
    "ARRIVAL, n1+1>m1 n1+1>m2 m1>n3, []",
    "ARRIVAL, n1+1>m1 m1>n2 m1>n2 n2-1>m2 m1>n3 m2>n3, []",
    "FIFO, n1+1>m1 m1>n2 n2-1>m2 m2>n3, '[m2, m1]'",
    "FIFO, n1+1>m1 m1>n2 n2-1>m2 m2>n3 m1>n3, []",
    "CAUSAL, n1+1>m1 m1>n2 n2-1>m2 m2>n3, []"
  })
  void effectBeforeItsCauseIsFoundExactly(DeliveryOrder order, String story, String expected)
      throws Exception {
    var now = end(order, story);

    var found =
        Anomalies.effectsBeforeCauses(now.snapshot(), now.snapshot().nodes().get("n3"), List.of())
            .flatMap(it -> Stream.of(it.effect().itself(), it.causes()))
            .flatMap(it -> now.ledger().operations(it.numbers()).stream());

    assertThat(names(now, found.toList())).hasToString(expected);
  }

  @Test
  void duplicateAndLossAreReportedAlthoughTheyCancelOut() throws Exception {
    var journal = play(DeliveryOrder.ARRIVAL, "n1+1>m1 n1+1>m2 m1>n2 m2>n2 m2>n3 m2>n3");

    var one = Map.of("n3", new Tally(1, 0));
    assertThat(journal.latest().isAgreed()).isTrue();
    assertThat(Verdict.of(journal.latest())).isEqualTo(new Verdict.Miscounted(one, one));
  }

  @Test
  void operationIsNeverReportedLostWhileItIsBeingSent() throws Exception {
    var journal = play(DeliveryOrder.ARRIVAL, "n1+1>m1 n1+1>m2 m2>n3 m2>n2 m1>n2 m1>n3");

    for (long position = journal.begin(); position <= journal.end(); position++) {
      assertThat(Verdict.of(journal.snapshotAt(position)))
          .isNotInstanceOf(Verdict.Miscounted.class);
    }
    assertThat(Verdict.of(journal.latest()).isConverged()).isTrue();
  }

  @Test
  void operationThatWaitsForALostOneIsLostToo() throws Exception {
    var end = play(DeliveryOrder.FIFO, "n1+1>m1 n1+10>m2 m2>n3 n1:restart").latest();

    assertThat(Verdict.of(end))
        .isEqualTo(new Verdict.LostWithCrash(Map.of("n1", new Tally(11, 0))));
  }

  @Test
  void restartedNodeGetsAVectorEntryOfItsOwn() throws Exception {
    var now = end(DeliveryOrder.CAUSAL, "n1+1>m1 n1+1>m2 n1:restart n1+1>m3 m3>n3 m1>n3 m2>n3");

    assertThat(now.text(now.buffer(now.snapshot().nodes().get("n3")).vector()))
        .isEqualTo("(2, 1, 0, 0)");
  }

  @Test
  void forkOfASavedRunKeepsBuffersAndResendsOperations(@TempDir Path folder) throws Exception {
    var story = "n1+10>m1 m1>n2 n2-1>m2 m2>n3 n1:restart";
    var file = folder.resolve("run.hearsay");
    RecordingFile.write(file, Stories.record(DeliveryOrder.CAUSAL.rule(), story), _ -> {});
    var end = RecordingFile.read(file, _ -> {}).journal().latest();

    try (var fork = Clusters.resume(end, Clusters.settings(3))) {
      assertThat(atN3(fork.journal().latest())).isEqualTo("0 [m2]");

      fork.manual().setOn(false);

      awaitConverged(fork, 9);
      assertThat(atN3(fork.journal().latest())).isEqualTo("9 []");
    }
  }
}
