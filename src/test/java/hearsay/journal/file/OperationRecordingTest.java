package hearsay.journal.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.Handling.Outcome;
import hearsay.engine.crdt.Tally;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The stored samples of recording version 10.
class OperationRecordingTest {
  private static Path sample(String name) {
    return Path.of("src/test/resources/hearsay/released/format-10", name + ".hearsay");
  }

  static String text(String name) throws IOException {
    try (var in = new GZIPInputStream(Files.newInputStream(sample(name)))) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static Journal open(String name) throws Exception {
    return RecordingFile.read(sample(name), _ -> {}).journal();
  }

  @Test
  void recordingTellsWhatBecameOfEachOperation() throws Exception {
    var journal = open("causal");

    assertThat(
            journal.read(journal.begin(), Integer.MAX_VALUE).stream()
                .filter(entry -> entry.event() instanceof JournalEvent.FrameDelivered)
                .flatMap(
                    entry -> ((JournalEvent.FrameDelivered) entry.event()).handlings().stream()))
        .extracting(Handling::outcome)
        .containsExactly(
            Outcome.DELIVERED,
            Outcome.BUFFERED,
            Outcome.DISCARDED,
            Outcome.DELIVERED,
            Outcome.RELEASED);
  }

  @Test
  void duplicateBeforeTheFirstEventIsRemembered() throws Exception {
    assertThat(Verdict.of(open("compacted").latest()))
        .isEqualTo(
            new Verdict.Miscounted(Map.of("n3", new Tally(1, 0)), Map.of("n3", new Tally(10, 0))));
  }

  @Test
  void forkConvergesByResending() throws Exception {
    assertThat(Verdict.of(open("resent").latest()))
        .isEqualTo(new Verdict.Converged(3, BigInteger.valueOf(11)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "causal | OPERATIONS_CAUSAL | PN | suit the rule pn",
        "causal | \"broadcast\":\\{[^}]*} | \"broadcast\":null | suit the rule operations",
        "causal | \"amount\":10,\"vector\" | \"amount\":0,\"vector\" | must change the value",
        "compacted | \"runs\":\"0-0\" | \"runs\":\"0-7\" | the recorded updates"
      })
  void damagedRecordingIsRefused(
      String name, String pattern, String damage, String reason, @TempDir Path folder)
      throws Exception {
    var file = folder.resolve("damaged.hearsay");
    try (var out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(text(name).replaceAll(pattern, damage).getBytes(UTF_8));
    }

    assertThatThrownBy(() -> RecordingFile.read(file, _ -> {}))
        .isInstanceOf(RecordingException.class)
        .hasMessageContaining(reason);
  }
}
