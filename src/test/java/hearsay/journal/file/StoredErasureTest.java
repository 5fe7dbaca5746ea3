package hearsay.journal.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.Journal;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.steps.StepLog;
import hearsay.story.Stories;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredErasureTest {
  private static final Path SAMPLES = Path.of("src/test/resources/hearsay/released/format-17");

  @ParameterizedTest
  @CsvSource({
    "log on; crash n2; restart n2, false",
    "log on; crash n2, true",
    "log on; crash n2; erase n2, false",
    "log on; crash n2; erase n2, true",
    "crash n2; erase n2, false",
    "crash n2; erase n2, true"
  })
  void recoverableNodesAreReadBack(String steps, boolean isCompacted) throws Exception {
    var whole = Stories.record(Rule.PN, "nodes 2; " + steps).journal();
    var journal = isCompacted ? Journal.recorded(whole.latest(), List.of()) : whole;

    var lines = SessionFixtures.lines(SessionFixtures.of(journal));

    assertThat(SessionFixtures.read(lines).journal().latest().recoverable())
        .isEqualTo(whole.latest().recoverable());
  }

  @Test
  void theStoredSampleOfAPausedStoryHasItsSteps() throws Exception {
    var journal = RecordingFile.read(SAMPLES.resolve("pause.hearsay"), _ -> {}).journal();

    assertThat(StepLog.of(journal))
        .map(it -> it.step().toString())
        .containsExactly("add 4 at n1", "crash n2", "pause", "restart n2", "play");
  }

  @Test
  void theStoredSampleHasAnErasedDiskInItsBaseAndAnotherAtItsEnd() throws Exception {
    var journal = RecordingFile.read(SAMPLES.resolve("erase.hearsay"), _ -> {}).journal();

    assertThat(journal.base().down()).extracting(NodeSnapshot::name).containsExactly("n2");
    assertThat(journal.base().recoverable()).isEmpty();
    assertThat(journal.latest().down()).extracting(NodeSnapshot::name).containsExactly("n3");
    assertThat(journal.latest().recoverable()).isEmpty();
    assertThat(journal.latest().nodes().get("n3").lost()).isEqualTo(new Tally(2, 0));
  }
}
