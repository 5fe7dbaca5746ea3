package hearsay.journal.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.steps.StepLog;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class StoredTimeoutTest {
  private static final Path SAMPLE =
      Path.of("src/test/resources/hearsay/released/format-18/timeout.hearsay");

  @Test
  void storedSampleHasAWriteThatTimedOutAndStillCounts() throws Exception {
    var journal = RecordingFile.read(SAMPLE, _ -> {}).journal();

    assertThat(StepLog.of(journal))
        .map(it -> it.step().toString())
        .containsExactly("isolate n3", "add 1 at n3", "timeout", "heal everything");
    assertThat(journal.latest().requests().unknown()).isEqualTo(1);
    assertThat(journal.latest().running())
        .allMatch(it -> it.state().asCounter().value().intValue() == 1);
  }
}
