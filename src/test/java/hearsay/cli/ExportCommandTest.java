package hearsay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import hearsay.crdt.CounterRule;
import hearsay.journal.Journal;
import hearsay.journal.RandomStory;
import hearsay.journal.file.Session;
import hearsay.journal.file.SessionFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExportCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path directory;
  private Path session;

  @BeforeEach
  void record() throws IOException {
    var clock = new AtomicLong();
    var journal = new Journal(() -> clock.getAndAdd(1_000_000));
    RandomStory.of(CounterRule.PN, 1, 300)
        .entries()
        .forEach(entry -> journal.append(entry.event()));
    session = directory.resolve("lesson.hearsay");
    SessionFile.write(session, new Session(journal, List.of(), Map.of(), 0), part -> {});
  }

  private int run(String... args) {
    return RootCommand.execute(new PrintWriter(out, true), new PrintWriter(err, true), args);
  }

  @ParameterizedTest
  @CsvSource({
    "csv, lesson.csv",
    "jsonl, lesson.jsonl",
    "shiviz, lesson.log",
    "svg, lesson.svg",
    "html, lesson.html"
  })
  void aConversionLiesBesideTheSession(String format, String name) {
    var exitCode = run("export", session.toString(), "--as", format);

    assertThat(err.toString()).isEmpty();
    assertThat(exitCode).isZero();
    assertThat(directory.resolve(name)).isNotEmptyFile();
    assertThat(out.toString().lines())
        .containsExactly(directory.resolve(name).toAbsolutePath().toString());
  }

  @Test
  void aTraceOfAnotherProgramIsDrawnWithItsNameAndMomentUnlessTheyAreUnwanted() throws IOException {
    var trace =
        Files.writeString(
            directory.resolve("bank.jsonl"),
            """
            {"time":1,"node":"till","event":"send","to":"safe","text":"put"}
            oops
            {"time":2.5,"node":"safe","event":"receive","from":"till"}
            {"time":2.5,"node":"safe","event":"full","value":70}
            """);
    var picture = directory.resolve("bank.svg").toString();

    assertThat(run("export", trace.toString(), "--as", "svg", "--out", picture)).isZero();

    assertThat(err.toString()).contains("line 2: no JSON object");
    assertThat(Path.of(picture))
        .content()
        .contains(">bank.jsonl</text>", ">0:01.5 · event 7 of 7</text>", ">70</text>", ">full<")
        .contains(">?</text>", "nobody here can judge it");
    assertThat(run("export", trace.toString(), "--as", "svg", "--plain", "--out", picture))
        .isZero();
    assertThat(Path.of(picture)).content().contains(">70</text>").doesNotContain("event 7 of 8");
  }

  @Test
  void aTextGoesToStandardOutputAndAWindowIsAWindow() {
    var exitCode =
        run(
            "export",
            session.toString(),
            "--as",
            "jsonl",
            "--from",
            "#10",
            "--to",
            "#13",
            "--out",
            "-");

    assertThat(exitCode).isZero();
    assertThat(out.toString().lines())
        .hasSize(3)
        .first(STRING)
        .startsWith("{\"position\":11,\"seconds\":")
        .contains("\"clusterNanos\":10000000,");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "--as pdf | expected one of [PNG, SVG, GIF, APNG, CSV, JSONL, SHIVIZ, DOT, GRAPHML, HTML]",
        "--as png --out - | a picture needs a file",
        "--as csv --from -1 | '-1' is no moment: write 0:03.52, 3.52 (seconds) or #1234 (an event)",
        "--as svg --width 7 | a picture is 100 to 8,000 pixels wide and high",
        "--as svg --view list | expected one of [GRAPH, DIAGRAM]",
        "--as csv --out= | --out must name a file",
        "--out x | Missing required option: '--as=FORMAT'",
      })
  void whatCanNotBeDoneIsBadUsage(String options, String complaint) {
    var exitCode = run(("export x.hearsay " + options).split(" "));

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString().lines()).singleElement(STRING).contains(complaint);
  }

  @Test
  void aStretchThatEndsBeforeItBeginsIsBadUsage() {
    var exitCode = run("export", session.toString(), "--as", "csv", "--from", "#9", "--to", "#3");

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString()).contains("--from #9 lies behind --to #3");
  }

  @ParameterizedTest
  @CsvSource({"--from=9999, --to=9000, lies behind", "--at=1, --out=-, use --from and --to"})
  void momentsThatMakeNoSenseAreBadUsage(String one, String other, String complaint) {
    assertThat(run("export", session.toString(), "--as", "csv", one, other)).isEqualTo(2);
    assertThat(err.toString()).contains(complaint);
  }

  @Test
  void aFileThatIsNoSessionIsAFailureThatNamesTheLine() throws IOException {
    var file = Files.writeString(directory.resolve("x.hearsay"), "hello\n");

    var exitCode = run("export", file.toString(), "--as", "csv");

    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString().lines())
        .containsExactly(
            "hearsay export: " + file + " can't be read: line 1: this is no Hearsay session");
    assertThat(directory.resolve("x.csv")).doesNotExist();
  }

  @Test
  void aFileThatIsNotThereIsAFailure() {
    var exitCode = run("export", directory.resolve("no.hearsay").toString(), "--as", "csv");

    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString().lines())
        .singleElement(STRING)
        .endsWith("no.hearsay can't be read: there is no such file or directory");
  }

  @ParameterizedTest
  @CsvSource({"csv", "png"})
  void aPlaceThatIsNoneIsNoticedBeforeTheWork(String format) {
    var exitCode =
        run("export", "no.hearsay", "--as", format, "--out", directory.resolve("no/x").toString());

    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString().lines())
        .singleElement(STRING)
        .endsWith("no/x can't be written: there is no such directory");
  }

  @Test
  void theSessionItselfIsNotOverwritten() throws IOException {
    var before = Files.readAllBytes(session);

    var exitCode =
        run("export", session.toString(), "--as", "csv", "--out", directory + "/./lesson.hearsay");

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString()).contains("--out is the session itself");
    assertThat(Files.readAllBytes(session)).isEqualTo(before);
  }

  @Test
  void positionsThatAreNotKeptAreRemarkedOn() {
    var exitCode =
        run("export", session.toString(), "--as", "jsonl", "--from", "#999999", "--out", "-");

    assertThat(exitCode).isZero();
    assertThat(out.toString()).isEmpty();
    assertThat(err.toString()).contains("The recording holds the events #0 to #");
  }

  @ParameterizedTest
  @CsvSource({"tuor", "lab tuor"})
  void aWordThatIsNeitherACommandNorAFileIsBadUsage(String line) {
    var exitCode = run(line.split(" "));

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString().lines())
        .singleElement(STRING)
        .contains("'tuor' is neither a command nor a file");
  }

  @ParameterizedTest
  @CsvSource({"tuor, tour", "lesson lsit, list", "node --lisen=x, --listen", "--ndoes 3, --nodes"})
  void aSlipOfTheHandIsAnsweredWithWhatWasMeant(String line, String meant) {
    assertThat(run(line.split(" "))).isEqualTo(2);
    assertThat(err.toString()).contains("did you mean " + meant + "?");
  }

  @ParameterizedTest
  @CsvSource({"trian", "nothing-like-it", "--nodes 0"})
  void whatIsNearNothingThatIsOfferedGetsNoGuess(String line) {
    assertThat(run(line.split(" "))).isEqualTo(2);
    assertThat(err.toString()).doesNotContain("did you mean");
  }

  @Test
  void whatHappenedAtTheVeryTimeOfFromIsPartOfTheStretch() throws IOException {
    var trace =
        Files.writeString(
            directory.resolve("till.log"),
"""
{"time":0,"node":"till","event":"opened"}
{"time":5,"node":"till","event":"paid"}
""");

    run("export", trace.toString(), "--as", "jsonl", "--from", "5", "--out", "-");

    assertThat(out.toString()).contains("paid").doesNotContain("opened");
  }
}
