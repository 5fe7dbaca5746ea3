package hearsay.cli.verify;

import static hearsay.base.text.Wording.CLI;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import hearsay.base.text.Approvals;
import hearsay.cli.ExpectedText;
import hearsay.cli.RootCommand;
import hearsay.engine.net.http.Json;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.verify.simulation.scale.GossipSimulation;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class SimulateGossipTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... arguments) {
    out.getBuffer().setLength(0);
    return RootCommand.execute(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
  }

  private int disseminate(String options) {
    return run(("simulate --dissemination " + options).split(" ", -1));
  }

  private JsonNode json() {
    return Json.parse(out.toString().getBytes(UTF_8));
  }

  @Test
  @Tag("long")
  void theSweepAcceptsAnOptionThatAsksForNothing() {
    assertThat(disseminate("--nodes 10 --bug none")).isZero();
  }

  @Test
  void theTextGivesTheMeansTheSlowestRunAndTheCurve() {
    assertThat(disseminate("--gossip push --stop-after 2 --nodes 30")).isZero();

    Approvals.verify("simulate-gossip", out.toString());
  }

  @Test
  void everyOptionReachesTheSimulation() {
    var means = new GossipSimulation(new GossipMode(GossipStyle.PUSH, 2, 1), 20, 0.3).means(7, 5);

    disseminate(
        "--gossip push --fanout 2 --stop-after 1 --nodes 20 --loss 30% --seed 7 --runs 5 --json");

    assertThat(json().path("rounds").asDouble()).isEqualTo(means.rounds());
    assertThat(json().path("residue").asDouble()).isEqualTo(means.residue());
    assertThat(json().path("traffic").asDouble()).isEqualTo(means.traffic());
    assertThat(json().path("informed").valueStream().map(JsonNode::asDouble))
        .isEqualTo(means.informed());
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "push, push",
    "pull fanout 2, pull --fanout 2",
    "push stop after 1, push --stop-after 1"
  })
  void oneRunPrintsTheCurveOfTheStoryWithItsSeed(String mode, String options) {
    run("rule", "play", "pn", "nodes 30; seed 7; gossip " + mode + "; manual off; n1+1", "--json");
    var played = json().required("informed");

    disseminate("--nodes 30 --seed 7 --runs 1 --json --gossip " + options);

    assertThat(json().path("informed").toString()).isEqualTo(played.toString());
  }

  /// A request and its reply both arrive once in 10,000 rounds.
  @Test
  @Tag("long")
  void veryLongRunsAreNotCutShort() {
    disseminate("--gossip pull --nodes 2 --loss 99 --json");

    assertThat(json().path("residue").asDouble()).isZero();
    assertThat(json().path("rounds").asDouble()).isCloseTo(10_000, withinPercentage(25));
  }

  @Test
  void theTextOfALongCurveIsShortAndIncludesItsEnd() {
    disseminate("--gossip pull --nodes 3 --loss 95 --runs 2");

    assertThat(out.toString().lines()).hasSizeBetween(40, 70).last().asString().contains(" 3.00 ");
  }

  @Test
  void progressIsReportedOncePerInterval() {
    var clock = new AtomicLong();
    var progress =
        new GossipProgress(
            new PrintWriter(err), 5, () -> clock.addAndGet(GossipProgress.INTERVAL_NANOS / 2));

    new GossipSimulation(GossipMode.of(GossipStyle.PUSH), 2, 0).means(1, 5, progress);

    assertThat(err.toString().lines())
        .containsExactly(
            CLI.text("simulate.progress", 2, 5, 1, 2), CLI.text("simulate.progress", 4, 5, 1, 2));
  }

  @ParameterizedTest
  @CsvSource({
    "--gossip tree, simulate.tree",
    "--gossip pull --stop-after 1, simulate.stop",
    "--gossip push --stop-after 0, range --stop-after 1 100 0",
    "--gossip push --fanout 17, range --fanout 1 16 17",
    "--gossip push --loss 100, range --loss 0 99 100",
    "--gossip push --runs 0, range --runs 1 1000000 0",
    "--gossip push --nodes 1, range --nodes 2 1000000 1",
    "--gossip push --nodes 1000001, range --nodes 2 1000000 1000001",
    "--gossip push --nodes 5..9, simulate.one 5..9 --gossip",
    "--gossip push --kill 10, simulate.other --kill --gossip",
    "--gossip push --csv a.csv, simulate.other --csv --gossip",
    "--gossip push --rule pn, simulate.other --rule --dissemination",
    "--fanout 1, simulate.gossip --fanout"
  })
  void aRefusalGivesItsCause(String options, String cause) {
    assertThat(disseminate(options)).isEqualTo(2);
    assertThat(err.toString()).containsPattern(ExpectedText.pattern("@CLI " + cause));
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void gossipRequiresDissemination() {
    assertThat(run("simulate", "--gossip", "push")).isEqualTo(2);
    assertThat(err.toString()).contains(CLI.text("simulate.dissemination", "--gossip"));
  }

  @Test
  @Tag("long")
  void theSweepAppendsPullToItsReleasedColumns(@TempDir Path folder) throws IOException {
    var file = folder.resolve("scale.csv");

    run("simulate", "--dissemination", "--nodes=30", "--csv=" + file);

    Approvals.verify("simulate-sweep", out + Files.readString(file));
  }
}
