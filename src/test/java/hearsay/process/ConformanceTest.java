package hearsay.process;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.net.tls.TestAuthority;
import hearsay.engine.protocol.PeerAddress;
import hearsay.verify.conformance.CaseResult;
import hearsay.verify.conformance.CaseTitles;
import hearsay.verify.conformance.ConformanceReport;
import hearsay.verify.conformance.ConformanceSuite;
import hearsay.verify.conformance.NodeUnderTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Our own node is held to what others are.
@Tag("long")
class ConformanceTest {
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private final Children children = new Children();
  private Child node;
  @TempDir private Path directory;

  @AfterEach
  void killAll() {
    children.close();
  }

  @Test
  void ourOwnNodePassesAllHundredCases() throws Exception {
    var examination = examine(Rule.PN);

    assertThat(examination.results())
        .as("%s", examination.lines(false))
        .hasSize(100)
        .allMatch(judgement -> judgement.outcome() == CaseResult.Outcome.PASSED);
  }

  @Test
  void underThePart0RuleToo() throws Exception {
    var examination = examine(Rule.VERSIONED);

    assertThat(examination.results())
        .as("%s", examination.lines(false))
        .hasSizeGreaterThan(50)
        .allMatch(judgement -> judgement.outcome() == CaseResult.Outcome.PASSED);
  }

  @Test
  void theCommandShowsWhatWasSaidAndGivesMarks() throws Exception {
    start("127.0.0.1:0", Rule.PN, null);

    var check =
        children.start("check", List.of("check-node", node.address(), "--case", "random-bytes"));

    check.awaitLine(line -> line.startsWith("✓ hostile: " + CaseTitles.of("random-bytes")));
    check.awaitLine(line -> line.contains("──▶ not a single valid frame: "));
    check.awaitLine(line -> line.matches("all +1 of +1"));
    assertThat(check.process().waitFor()).isZero();
  }

  @Test
  void overTlsItTakesACertificateOfTheSameAuthority() throws Exception {
    var members = new TestAuthority(directory);
    var member = TlsProcessesTest.options(members.files("a"));
    var stranger = TlsProcessesTest.options(new TestAuthority(directory).files("a"));
    node = children.node("examined", member.toArray(String[]::new));

    var check = check("check", member, "framing");
    var refused = check("refused", stranger, "framing");

    check.awaitLine(line -> line.startsWith("✓ framing: " + CaseTitles.of("applies-update")));
    assertThat(check.process().waitFor()).as("%s", check.lines()).isZero();
    refused.awaitLine(line -> line.contains("untrusted CA"));
    assertThat(refused.process().waitFor()).isEqualTo(1);
  }

  private Child check(String name, List<String> identity, String topic) throws IOException {
    var arguments = new ArrayList<>(List.of("check-node", node.address(), "--case", topic));
    arguments.addAll(identity);
    return children.start(name, arguments);
  }

  private ConformanceReport examine(Rule rule) throws Exception {
    var discovery = children.discovery("--ttl", "5s").discovery();
    start("127.0.0.1:0", rule, discovery);
    var address = node.address();
    return ConformanceSuite.run(
        new NodeUnderTest(
            PeerAddress.parse(address),
            rule,
            discovery,
            () -> {
              node.kill();
              start(address, rule, discovery);
            },
            null,
            PATIENCE),
        _ -> true);
  }

  /// Returns when the node has counted something.
  private void start(String listen, Rule rule, URI discovery)
      throws IOException, InterruptedException {
    var arguments =
        new ArrayList<>(
            List.of("node", "--listen", listen, "--http", "127.0.0.1:0", "--rule", rule.name()));
    if (discovery != null) {
      arguments.addAll(List.of("--discovery", discovery.toString()));
    }
    node = children.start("examined", arguments);
    Api.post(node.api(), "/increment");
  }
}
