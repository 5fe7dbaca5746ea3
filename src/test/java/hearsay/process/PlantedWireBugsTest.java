package hearsay.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.Sweep;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.discovery.DiscoveryServer;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.protocol.PeerAddress;
import hearsay.verify.conformance.CaseResult;
import hearsay.verify.conformance.ConformanceSuite;
import hearsay.verify.conformance.NodeUnderTest;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Mistakes that students make, each planted in the Python example, which is right without it: the
/// suite finds them, and says by the name of a case what is wrong.
@Tag("long")
class PlantedWireBugsTest {
  private static final Path EXAMPLE = Path.of("src", "examples", "pn_node.py");

  private final Children children = new Children();

  @TempDir private Path directory;

  @AfterEach
  void killAll() {
    children.close();
  }

  @Test
  void theExampleIsRightWithoutThem() throws Exception {
    var judgements = judge(Files.readString(EXAMPLE), "counting");

    assertThat(judgements)
        .hasSizeGreaterThan(10)
        .allMatch(judgement -> judgement.outcome() == CaseResult.Outcome.PASSED);
  }

  @ParameterizedTest(name = "{2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          makefile("rb")          | makefile("rb", 0)       | byte-by-byte
          exactly(stream, 12)     | exactly(stream, 13)     | skips-other-counter
          << 7 * i                | << 8 * i                | varint-lengths
          max(ours[0], theirs[0]) | ours[0] + theirs[0]     | duplicate-update
          a > after               | a >= after              | lower-bound
          (a[1], *tally)          | tally                   | full-state
          version = sum(plus +    | version = sum(plus -    | summary-version
          PAGE = 2**20, 2**62, 2000 | PAGE = 2**20, 2**62, 9000 | large-state
          a <= last               | a == last               | descending-replica-ids
          or size > MAX_BODY      | or size > 2**32         | body-of-4-gib
          time.sleep(1)           | time.sleep(60)          | heartbeats
          """)
  @Sweep.Sample(every = 4)
  void eachIsFoundByACaseThatNamesIt(String right, String wrong, String found) throws Exception {
    var source = Files.readString(EXAMPLE);
    assertThat(source).contains(right);

    var judgements = judge(source.replace(right, wrong), found);

    assertThat(judgements)
        .singleElement()
        .matches(judgement -> judgement.outcome() == CaseResult.Outcome.FAILED)
        .matches(judgement -> !judgement.message().isEmpty());
  }

  @Test
  void aReplyMayBeSplitAndMayStartWithAnEmptyState() throws Exception {
    var source = Files.readString(EXAMPLE);
    var whole = "return told(lacking)";
    var split = "return [(STATE, listed(p)) for p in [[], *([e] for e in lacking.items())]]";
    assertThat(source).contains(whole);

    assertThat(judge(source.replace(whole, split), "both-bounds"))
        .extracting(CaseResult::outcome)
        .containsExactly(CaseResult.Outcome.PASSED);
  }

  @Test
  void aNodeWithoutUpdatesOfItsOwnCannotPassTheRestartTopic() throws Exception {
    var source = Files.readString(EXAMPLE);
    var update = "merge({actor: (1, 0)})";
    assertThat(source).contains(update);

    assertThat(judge(source.replace(update, ""), "new-incarnation"))
        .extracting(CaseResult::outcome)
        .containsExactly(CaseResult.Outcome.SKIPPED);
  }

  private List<CaseResult> judge(String source, String wanted) throws Exception {
    assumeTrue(ForeignNodeTest.isTherePython(), "there is no python3 here to run the example");
    var node = Files.writeString(directory.resolve("node.py"), source);
    var loopback = new InetSocketAddress("127.0.0.1", 0);
    try (var discovery =
        DiscoveryServer.start(loopback, Duration.ofSeconds(5), HttpSettings.DEFAULT)) {
      children.startOther(
          "python", List.of("python3", node.toString(), discovery.url().toString()));
      await().atMost(Duration.ofSeconds(60)).until(() -> !Api.listed(discovery.url()).isEmpty());
      var address = PeerAddress.parse(Api.listed(discovery.url()).getFirst());
      var subject =
          new NodeUnderTest(
              address, Rule.PN, discovery.url(), () -> {}, null, NodeUnderTest.DEFAULT_TIMEOUT);
      return ConformanceSuite.run(subject, wanted::equals).results();
    }
  }
}
