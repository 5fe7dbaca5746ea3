package hearsay.journal.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.story.Stories;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredDiscoveryTest {
  private static final Path SAMPLES = Path.of("src/test/resources/hearsay/released/format-16");

  @ParameterizedTest
  @CsvSource({
    "show inside; join, false",
    "crash discovery, false",
    "crash discovery, true",
    "crash discovery; join, true"
  })
  void nodesThatAwaitTheirPeersAreReadBack(String steps, boolean isCompacted) throws Exception {
    var whole = Stories.record(Rule.PN, "nodes 2; " + steps).journal();
    var journal = isCompacted ? Journal.recorded(whole.latest(), List.of()) : whole;

    var lines = SessionFixtures.lines(SessionFixtures.of(journal));

    assertThat(SessionFixtures.read(lines).journal().latest().awaitingPeers())
        .isEqualTo(whole.latest().awaitingPeers());
  }

  @Test
  void theStoredSampleHasANewcomerInItsBaseAndAnotherAtItsEnd() throws Exception {
    var journal = RecordingFile.read(SAMPLES.resolve("discovery.hearsay"), _ -> {}).journal();

    assertThat(journal.base().awaitingPeers()).containsExactly("n3");
    assertThat(journal.latest().awaitingPeers()).containsExactly("n4");
  }
}
