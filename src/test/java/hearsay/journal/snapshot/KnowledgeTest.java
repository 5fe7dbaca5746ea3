package hearsay.journal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.OperationLedger;
import hearsay.journal.fold.ClusterFold;
import hearsay.story.Stories;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnowledgeTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private static String text(Optional<UpdateCounts> version) {
    return version.map(it -> it.vector(NODES).toString().replaceAll("\\D", "")).orElse("?");
  }

  private static String versions(ClusterSnapshot snapshot) {
    return String.join(
        " ",
        snapshot.running().stream().map(it -> text(snapshot.knowledge().version(it))).toList());
  }

  private static String messageVersions(Journal journal) {
    return String.join(
        " ",
        journal.read(0, Integer.MAX_VALUE).stream()
            .flatMap(entry ->
                (entry.event() instanceof JournalEvent.FrameSent sent
                        ? Optional.of(
                            journal
                                .snapshotAt(entry.position())
                                .knowledge()
                                .version(sent.link().from(), sent.message()))
                        : Optional.<Optional<UpdateCounts>>empty())
                    .stream())
            .map(KnowledgeTest::text)
            .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "PN, n1+10>m1 m1>n2 n2-1>m2 m2>n3, 100 110 010, 100 010",
    "PN, n1+10 n1-10 n1>m1 m1>n2 n3>m2 m2>n1, 200 200 000, 200 000",
    "PN, n1+2 n1>m1 m1>n2; crash n1; restart n1; n1+3 n1>m2 m2>n2 n3+1, 100 200 001, 100 100",
    "VERSIONED, n1+1 n1-1 n2+1 n1>m1 m1>n2 n2+1 n2>m2 m2>n3, 200 210 210, 200 210",
    "SIBLINGS, n1+milk n2+eggs n1>m1 m1>n2 n2-milk n2>m2 m2>n3, 100 120 120, 100 120",
    "LWW, n1+milk n2+eggs n1>m1 m1>n2 n3+milk, 100 110 001, 100",
    "OPERATIONS_CAUSAL, n1+10>m1 m1>n2 n2-1>m2 m2>n3, 100 110 000, 100 110",
    "OPERATIONS_FIFO, n1+10>m1 m1>n2 n2-1>m2 m2>n3, 100 110 010, 100 110",
    "OPERATIONS_ARRIVAL, n1+10>m1 m1>n2 m1>n2 n3+1, 100 200 001, 100"
  })
  void countsTheUpdatesOfNodesAndMessages(Rule rule, String story, String nodes, String messages)
      throws Exception {
    var journal = Stories.record(rule, story).journal();

    assertThat(versions(journal.latest())).isEqualTo(nodes);
    assertThat(messageVersions(journal)).isEqualTo(messages);
  }

  @Test
  void countsABatchOnceAndGivesUpWhenOldUpdatesAreForgotten() throws Exception {
    var snapshot = Stories.record(Rule.PN, "nodes 3; n2+1").journal().latest();
    var replica = snapshot.node("n1").orElseThrow().actor();
    var state = PnCounter.empty();
    for (int count = 1; count <= OperationLedger.MAX_RECENT + 1; count++) {
      var after = state.plus(replica, 2, 1);
      var batch = new JournalEvent.OperationsApplied("n1", 2, 1, state, after);
      snapshot =
          ClusterFold.apply(
              snapshot, new JournalEntry(snapshot.position(), snapshot.atNanos(), 0, batch));
      state = after;
      if (count == 2) {
        assertThat(versions(snapshot)).isEqualTo("200 010 000");
      }
    }

    assertThat(versions(snapshot)).isEqualTo("? ? 000");
  }

  @ParameterizedTest
  @CsvSource({
    "PN, n1+1>m1 m1>n2 n3+1 n2+1",
    "VERSIONED, n1+1>m1 m1>n2 n3+1 n2+1",
    "OR_SET, n1+milk>m1 m1>n2 n3+eggs n2-milk",
    "OPERATIONS_FIFO, n1+1>m1 m1>n2 n3+1 n2+1"
  })
  void knowsWhatEachAuthorHadSeen(Rule rule, String story) throws Exception {
    var journal = Stories.record(rule, story).journal();
    var history = journal.read(0, Integer.MAX_VALUE).stream().map(JournalEntry::event).toList();
    var updates = journal.latest().knowledge().updates(history).toList();

    assertThat(updates).map(KnownUpdate::author).containsExactly("n1", "n3", "n2");
    assertThat(updates)
        .map(it -> updates.getLast().seen().containsAll(it.itself()))
        .containsExactly(true, false, false);
  }
}
