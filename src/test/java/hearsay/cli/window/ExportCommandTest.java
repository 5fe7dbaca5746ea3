package hearsay.cli.window;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.CLI;
import static hearsay.base.text.Wording.FILE;
import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.PICTURE;
import static hearsay.base.text.Wording.RECORDING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import hearsay.cli.ExpectedText;
import hearsay.cli.RootCommand;
import hearsay.cli.support.CommandTexts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.RandomStory;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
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
    RandomStory.of(Rule.PN, 1, 300).entries().forEach(entry -> journal.append(entry.event()));
    session = directory.resolve("lesson.hearsay");
    RecordingFile.write(session, new Recording(journal, List.of(), Map.of(), 0), part -> {});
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
  @Tag("long")
  void aConversionLiesBesideTheSession(String format, String name) {
    var exitCode = run("export", session.toString(), "--as", format);

    assertThat(err.toString()).isEmpty();
    assertThat(exitCode).isZero();
    assertThat(directory.resolve(name)).isNotEmptyFile();
    assertThat(out.toString().lines())
        .containsExactly(directory.resolve(name).toAbsolutePath().toString());
  }

  @Test
  @Tag("long")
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

    assertThat(err.toString())
        .containsPattern(RECORDING.pattern("line", 2, RECORDING.text("trace.json")));
    assertThat(Path.of(picture))
        .content()
        .contains(
            ">bank.jsonl</text>",
            ">" + PICTURE.text("moment", "0:01.5", 7, 7) + "</text>",
            ">70</text>",
            ">full<")
        .contains(">?</text>", LAB.text("verdict.traced"));
    assertThat(run("export", trace.toString(), "--as", "svg", "--plain", "--out", picture))
        .isZero();
    assertThat(Path.of(picture))
        .content()
        .contains(">70</text>")
        .doesNotContain(PICTURE.text("moment", "0:01.5", 7, 7));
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
        "--as pdf | @CLI format.slides",
        "--as png --out - | @CLI export.output",
        "--as csv --from -1 | @LAB point.unreadable -1",
        "--as svg --width 7 | 100 to 8,000 pixels",
        "--as svg --view list | graph, both, diagram",
        "--as svg --view both | needs --as html",
        "--as csv --out= | @CLI out.empty",
        "--out x | Missing required option: '--as=FORMAT'",
      })
  void whatCanNotBeDoneIsBadUsage(String options, String complaint) {
    var exitCode = run(("export x.hearsay " + options).split(" "));

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString().lines())
        .singleElement(STRING)
        .containsPattern(ExpectedText.pattern(complaint));
  }

  @Test
  void aStretchThatEndsBeforeItBeginsIsBadUsage() {
    var exitCode = run("export", session.toString(), "--as", "csv", "--from", "#9", "--to", "#3");

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString()).containsPattern(CLI.pattern("position.order", "#9", "#3"));
  }

  @ParameterizedTest
  @CsvSource({
    "--from=9999, --to=9000, @CLI position.order 2:46:39 2:30:00",
    "--at=1, --out=-, @CLI position.stretch"
  })
  void momentsThatMakeNoSenseAreBadUsage(String one, String other, String complaint) {
    assertThat(run("export", session.toString(), "--as", "csv", one, other)).isEqualTo(2);
    assertThat(err.toString()).containsPattern(ExpectedText.pattern(complaint));
  }

  @Test
  void aFileThatIsNoSessionIsAFailureThatNamesTheLine() throws IOException {
    var file = Files.writeString(directory.resolve("x.hearsay"), "hello\n");

    var exitCode = run("export", file.toString(), "--as", "csv");

    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString().lines())
        .containsExactly(
            "hearsay export: "
                + CommandTexts.withAsciiQuotes(
                    CLI.text(
                        "unreadable",
                        file,
                        RECORDING.text("line", 1, RECORDING.text("no_session")))));
    assertThat(directory.resolve("x.csv")).doesNotExist();
  }

  @Test
  void aFileThatIsNotThereIsAFailure() {
    var exitCode = run("export", directory.resolve("no.hearsay").toString(), "--as", "csv");

    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString().lines())
        .singleElement(STRING)
        .containsPattern(
            RECORDING.pattern("unreadable", directory.resolve("no.hearsay"), FILE.text("missing")));
  }

  @ParameterizedTest
  @CsvSource({"csv", "png"})
  void aPlaceThatIsNoneIsNoticedBeforeTheWork(String format) {
    var exitCode =
        run("export", "no.hearsay", "--as", format, "--out", directory.resolve("no/x").toString());

    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString().lines())
        .singleElement(STRING)
        .endsWith(FILE.text("unwritable", directory.resolve("no/x"), FILE.text("nowhere")));
  }

  @Test
  void theSessionItselfIsNotOverwritten() throws IOException {
    var before = Files.readAllBytes(session);

    var exitCode =
        run("export", session.toString(), "--as", "csv", "--out", directory + "/./lesson.hearsay");

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString()).containsPattern(CLI.pattern("out.input", ANY, ANY));
    assertThat(Files.readAllBytes(session)).isEqualTo(before);
  }

  @Test
  void positionsThatAreNotKeptAreRemarkedOn() {
    var exitCode =
        run("export", session.toString(), "--as", "jsonl", "--from", "#999999", "--out", "-");

    assertThat(exitCode).isZero();
    assertThat(out.toString()).isEmpty();
    assertThat(err.toString()).containsPattern(CLI.pattern("position.kept", 0, ANY));
  }

  @ParameterizedTest
  @CsvSource({"tuor", "lab tuor"})
  void aWordThatIsNeitherACommandNorAFileIsBadUsage(String line) {
    var exitCode = run(line.split(" "));

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString().lines())
        .singleElement(STRING)
        .containsPattern(CLI.pattern("unknown", "tuor"));
  }

  @ParameterizedTest
  @CsvSource({"tuor, tour", "lesson lsit, list", "node --lisen=x, --listen", "--ndoes 3, --nodes"})
  @Tag("long")
  void aSlipOfTheHandIsAnsweredWithWhatWasMeant(String line, String meant) {
    assertThat(run(line.split(" "))).isEqualTo(2);
    assertThat(err.toString()).contains(CLI.text("meant", "", meant));
  }

  @ParameterizedTest
  @CsvSource({"trian", "nothing-like-it", "--nodes 0"})
  void whatIsNearNothingThatIsOfferedGetsNoGuess(String line) {
    assertThat(run(line.split(" "))).isEqualTo(2);
    assertThat(err.toString()).doesNotContainPattern(CLI.pattern("meant", ANY, ANY));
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
