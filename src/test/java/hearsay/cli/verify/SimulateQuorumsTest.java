package hearsay.cli.verify;

import static hearsay.base.text.Wording.CLI;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import hearsay.engine.net.http.Json;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulateQuorumsTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String options) {
    var arguments = ("simulate --quorums " + options).split(" ", -1);
    return RootCommand.execute(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
  }

  @Test
  @Tag("long")
  void reportsTheQuorumCoverageTargets() {
    assertThat(run("--schedules 10 --nodes 3 --json")).isZero();

    var reached = Json.parse(out.toString().getBytes(UTF_8)).path("reached");
    assertThat(reached.path("write-confirmed").asInt()).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--rule versioned", "--bug sums", "--bug amnesia --minimal"})
  void refusesOptionsThatRuleOutQuorums(String options) {
    assertThat(run(options)).isEqualTo(2);
    assertThat(err.toString()).containsPattern(CLI.pattern("simulate.quorums"));
  }
}
