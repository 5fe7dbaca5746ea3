package hearsay.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.engine.crdt.CounterRule;
import hearsay.engine.net.discovery.DiscoveryServer;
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
          makefile("rb")          | makefile("rb", 0)       | It reads a frame byte by byte
          exactly(stream, 12)     | exactly(stream, 13)     | It passes over frames of the other rule
          << 7 * i                | << 8 * i                | It reads totals of one to nine bytes
          max(ours[0], theirs[0]) | ours[0] + theirs[0]     | It counts once what it is told twice
          a > after               | a >= after              | It tells what lies above a lower bound
          (a[1], *tally)          | tally                   | It tells a newcomer all it knows, and then has the same hash
          version = sum(plus +    | version = sum(plus -    | It says a version of increments plus decrements
          PAGE = 2**20, 2**62, 2000 | PAGE = 2**20, 2**62, 9000 | It tells a state of more than 1 MiB in several frames
          a <= last               | a == last               | It refuses actors that descend
          or size > MAX_BODY      | or size > 2**32         | It refuses a body of 4 GiB
          time.sleep(1)           | time.sleep(60)          | It stays on the list
          """)
  void eachIsFoundByACaseThatNamesIt(String right, String wrong, String found) throws Exception {
    var source = Files.readString(EXAMPLE);
    assertThat(source).contains(right);

    var judgements = judge(source.replace(right, wrong), found);

    assertThat(judgements)
        .singleElement()
        .matches(judgement -> judgement.outcome() == CaseResult.Outcome.FAILED)
        .matches(judgement -> !judgement.message().isEmpty());
  }

  private List<CaseResult> judge(String source, String wanted) throws Exception {
    assumeTrue(ForeignNodeTest.isTherePython(), "there is no python3 here to run the example");
    var node = Files.writeString(directory.resolve("node.py"), source);
    var loopback = new InetSocketAddress("127.0.0.1", 0);
    try (var discovery = DiscoveryServer.start(loopback, Duration.ofSeconds(5))) {
      children.startOther(
          "python", List.of("python3", node.toString(), discovery.url().toString()));
      await().atMost(Duration.ofSeconds(60)).until(() -> !Api.listed(discovery.url()).isEmpty());
      var address = PeerAddress.parse(Api.listed(discovery.url()).getFirst());
      var subject =
          new NodeUnderTest(
              address, CounterRule.PN, discovery.url(), null, null, NodeUnderTest.DEFAULT_TIMEOUT);
      return ConformanceSuite.run(subject, wanted::equals).results();
    }
  }
}
