package hearsay.cli.verify;

import static hearsay.base.text.Wording.CLI;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Approvals;
import hearsay.cli.ExpectedText;
import hearsay.cli.RootCommand;
import hearsay.cli.support.Version;
import hearsay.engine.net.http.Json;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingException;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulateCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path directory;

  private int run(String arguments) {
    return RootCommand.execute(
        new PrintWriter(out, true),
        new PrintWriter(err, true),
        ("simulate " + arguments).split(" "));
  }

  @Test
  void aReportThatCouldNotBeWrittenIsNoSuccess() {
    var full = new PrintWriter(out);
    full.close();

    int code =
        RootCommand.execute(
            full, new PrintWriter(err, true), "simulate", "--schedules", "2", "--json");

    assertThat(code).isOne();
    assertThat(err.toString()).containsPattern(CLI.pattern("output.closed"));
  }

  @Test
  void aRumourIsCountedAndWrittenAsATable() throws IOException {
    var file = directory.resolve("scale.csv");

    int code = run("--dissemination --nodes 10..30 --csv " + file);

    assertThat(code).isZero();
    assertThat(out.toString()).contains("       10 ", "       30 ", "Hearsay: within a round");
    assertThat(Files.readAllLines(file))
        .hasSize(3)
        .allSatisfy(line -> assertThat(line.split(",")).hasSize(17));
  }

  @Test
  @Tag("long")
  void massFailuresAreWrittenAsATable() throws IOException {
    var file = directory.resolve("killed.csv");

    int code = run("--dissemination --kill 10..25 --nodes 100 --csv " + file);

    assertThat(code).isZero();
    var rows = Files.readAllLines(file).stream().map(line -> line.split(",")).toList();
    assertThat(rows).allMatch(row -> row.length == 8);
    assertThat(rows).map(row -> row[0]).containsExactly("killed_percent", "10", "20", "25");
    assertThat(rows).map(row -> row[1]).containsExactly("survivors", "90", "80", "75");
  }

  @Test
  @Tag("long")
  void aSeedGivesTheSameFileWheneverItIsSaved() throws IOException {
    run("--seed 7 --save " + directory.resolve("one.hearsay"));
    run("--seed 7 --save " + directory.resolve("other.hearsay"));

    assertThat(directory.resolve("one.hearsay"))
        .hasSameBinaryContentAs(directory.resolve("other.hearsay"));
  }

  @Test
  void knowledgeThatGotLessIsNamedByItsEntryThoughTheValueRose() {
    run("--seed 100 --bug sums");

    Approvals.verify(
        "simulate-shrunk", (err.toString() + out).replace("@" + Version.commit(), "@COMMIT"));
  }

  @Test
  @Tag("long")
  void survivorsHearAllTheSame() {
    int code = run("--dissemination --kill 30 --nodes 100");

    assertThat(code).isZero();
    assertThat(out.toString()).contains("30 %").contains("100.0 %");
  }

  @Test
  void schedulesThatBreakNoLawSucceed() {
    int code = run("--schedules 20 --nodes 2..4 --rule pn");

    assertThat(err.toString()).isEmpty();
    assertThat(code).isZero();
    assertThat(out.toString()).contains("20 of 20 schedules", "All invariants held");
    assertThat(out.toString()).containsPattern("Reached 1?[0-9] of 20 coverage targets.* Rarest ");
  }

  @Test
  @Tag("long")
  void aProgramIsToldHowRealNodesEnd() {
    run("--bug sums --real --json");

    var real = Json.parse(out.toString().getBytes(UTF_8)).path("real");
    assertThat(real.path("sameFinalState").isBoolean()).isTrue();
    assertThat(real.path("sameFinalState").asBoolean())
        .isEqualTo(real.path("differences").isEmpty());
  }

  @Test
  void aSessionWithoutAPlaceIsRefusedBeforeTheCampaign() {
    int code = run("--schedules 5 --save " + directory.resolve("nowhere/run.hearsay"));

    assertThat(code).isEqualTo(1);
    assertThat(out.toString()).isEmpty();
  }

  @Test
  @Tag("long")
  void aRowThatWasShownIsInTheTableAlready() {
    var file = directory.resolve("scale.csv");
    var isThere = new ArrayList<Boolean>();
    var watching =
        new PrintWriter(out) {
          @Override
          public void println(String line) {
            if (line.startsWith("       10 ")) {
              isThere.add(Files.exists(file));
            }
          }
        };

    RootCommand.execute(
        watching, watching, "simulate", "--dissemination", "--nodes=10..30", "--csv=" + file);

    assertThat(isThere).containsExactly(true);
  }

  @Test
  void whatIsExcusedIsSaid() {
    run("--schedules 5 --nodes 2..4 --rule versioned");
    run("--seed 11 --rule pn");

    assertThat(out.toString())
        .contains("5 used the versioned counter")
        .contains("Acknowledged updates were lost");
  }

  @Test
  @Tag("long")
  void aProgramIsToldAllInOneLine() {
    int code = run("--schedules 20 --nodes 2..4 --json");

    var told = Json.parse(out.toString().getBytes(UTF_8));
    assertThat(code).isZero();
    assertThat(told.path("seed").asInt()).isEqualTo(1);
    assertThat(told.path("schedules").asInt()).isEqualTo(20);
    assertThat(told.path("nextSeed").asInt()).isEqualTo(21);
    assertThat(told.path("speed").asDouble()).isPositive();
    assertThat(told.path("reached").path("frame-lost").asInt()).isPositive();
    assertThat(told.path("violation").isNull()).isTrue();
  }

  @Test
  void aProgramIsToldHowToHaveABrokenLawAgain() {
    int code = run("--schedules 50 --bug sums --json");

    var broken = Json.parse(out.toString().getBytes(UTF_8)).path("violation");
    assertThat(code).isEqualTo(1);
    assertThat(broken.path("invariant").asString()).isNotEmpty();
    assertThat(broken.path("replay").asString())
        .isEqualTo(
            "hearsay simulate --seed %d --bug sums --open".formatted(broken.path("seed").asLong()));
    assertThat(err.toString()).contains("violates an invariant", "Smallest counterexample found:");
  }

  @Test
  void whereNoneBreaksALawNoneIsSavedAndThatIsSaid() {
    var file = directory.resolve("none.hearsay");

    assertThat(run("--schedules 2 --nodes 2 --save " + file)).isZero();

    assertThat(out.toString()).contains("there is none to save");
    assertThat(file).doesNotExist();
  }

  @Test
  @Tag("long")
  void aBrokenLawNamesItsSeedShrinksAndBecomesASession() throws IOException, RecordingException {
    var file = directory.resolve("broken.hearsay");

    int code = run("--schedules 50 --bug sums --save " + file);

    assertThat(code).isEqualTo(1);
    assertThat(err.toString())
        .containsPattern(
            "hearsay simulate: ([0-9]+)@\\S+ violates an invariant: .*\\R"
                + "To reproduce: hearsay simulate --seed \\1 --bug sums --open");
    assertThat(out.toString()).contains("Smallest counterexample found:");
    var session = RecordingFile.read(file, part -> {});
    assertThat(session.bookmarks().getFirst().name()).startsWith("Invariant violated: ");
    assertThat(session.bookmarks().getLast().position())
        .as("where it opens")
        .isEqualTo(session.journal().end());
    assertThat(Verdict.of(session.journal().latest())).isNotInstanceOf(Verdict.Converged.class);
  }

  @Test
  void aShrunkRunIsToldInWordsWithTheHealingAtItsEnd() {
    run("--seed 3 --nodes 5 --bug sums");
    run("--seed 1 --bug addition");

    assertThat(out.toString())
        .contains("%", "all links heal")
        .doesNotContain("LinkFaults[", "1 nodes");
  }

  @Test
  void aSeedIsTakenAsABrokenLawNamedIt() {
    assertThat(run("--seed 25@" + Version.commit())).isZero();
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void aSeedOfAnotherProgramIsRunWithAWarning() {
    assertThat(run("--seed 25@elsewhere")).isZero();
    assertThat(err.toString())
        .containsPattern(CLI.pattern("simulate.commit", "elsewhere", Version.commit()));
  }

  @Test
  void partZeroLosesOneOfTwoClicksAtOnce() {
    assertThat(run("--rule versioned --minimal")).isZero();
    Approvals.verify("simulate-minimal", out.toString());
  }

  @Test
  void aProgramIsToldTheLeastThatShowsAMistake() {
    assertThat(run("--bug sums --json")).isZero();
    assertThat(out.toString())
        .hasLineCount(1)
        .containsPattern("\"steps\":\\[\"[^\"]*n1[^\"]*\",\"[^\"]*n2[^\"]*\"]");
  }

  @ParameterizedTest
  @CsvSource({
    "--nodes 101, 1..100",
    "--schedules 0, @CLI simulate.schedules",
    "--seed many, @CLI simulate.seed many",
    "--seed 9999999999999999999, @CLI simulate.seed 9999999999999999999",
    "--minimal, @CLI simulate.least",
    "--minimal --rule versioned --seed 3, @CLI simulate.least",
    "--bug clock --rule versioned, @CLI mistake.rule",
    "--dissemination --nodes 5, 10..1000000",
    "--nodes 5..2, @CLI range.backwards 5..2",
    "--kill 10, @CLI simulate.dissemination --kill",
    "--csv figures.csv, @CLI simulate.dissemination --csv",
    "--dissemination --open, @CLI simulate.other --open --dissemination",
    "--dissemination --json, @CLI simulate.gossip --json",
    "--dissemination --nodes many, @CLI range.none many",
    "--dissemination --kill 100, 1..99",
    "--dissemination --kill 10 --nodes 10..100, @CLI simulate.one 10..100 --kill"
  })
  void whatIsWrongIsSaidBeforeAnythingStarts(String arguments, String said) {
    assertThat(run(arguments)).isEqualTo(2);
    assertThat(err.toString()).containsPattern(ExpectedText.pattern(said));
    assertThat(out.toString()).isEmpty();
  }

  private Recording saved(String arguments) throws IOException, RecordingException {
    var file = directory.resolve("run.hearsay");
    run(arguments + " --save " + file);
    return RecordingFile.read(file, part -> {});
  }

  @Test
  @Tag("long")
  void aLawThatBreaksOnlyAfterLongWaitingIsMarkedWithinTheRecording()
      throws IOException, RecordingException {
    var session = saved("--seed 25 --bug silence");

    assertThat(session.bookmarks())
        .isNotEmpty()
        .allMatch(mark -> mark.position() <= session.journal().end());
  }

  @Test
  void whatWasCountedLongAgoIsShrunkAway() {
    run("--seed 3 --bug sums");

    assertThat(out.toString()).contains("Smallest").doesNotContain("n0");
  }
}
