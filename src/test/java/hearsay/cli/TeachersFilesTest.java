package hearsay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import hearsay.cli.support.CommandTexts;
import hearsay.story.FileKind;
import hearsay.story.StoryException;
import hearsay.story.StoryFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// In these command lines, `$` is a temporary folder.
@Tag("long")
class TeachersFilesTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path folder;

  @BeforeEach
  void writeFiles() throws IOException {
    Files.writeString(folder.resolve("talk.txt"), "scene: One\nnodes 2\nn1+41\nn1>n2\n");
    Files.writeString(folder.resolve("my talk.md"), "n1+1\n");
    Files.writeString(folder.resolve("quiz.yaml"), "id: quiz\nsteps:\n  - say: Hello\n");
    Files.writeString(folder.resolve("talk.rtf"), "{\\rtf1 scene: One}");
  }

  private int run(String line) {
    var args = Stream.of(line.split(" ")).map(word -> word.replace("$", folder.toString()));
    return RootCommand.execute(
        new PrintWriter(out, true), new PrintWriter(err, true), args.toArray(String[]::new));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "export $/talk.txt --as csv --out -",
        "rule play $/talk.txt",
        "rule play pn $/talk.txt",
        "practice $/talk.txt --labels state --json"
      })
  void everyCommandReadsAStoryInATextFile(String line) {
    assertThat(run(line)).as(err::toString).isZero();
    assertThat(out.toString()).contains("41");
  }

  @ParameterizedTest
  @CsvSource({
    "export $/quiz.yaml --as csv, quiz.yaml, LESSON",
    "$/quiz.yaml, quiz.yaml, LESSON",
    "practice $/quiz.yaml --json, quiz.yaml, LESSON",
    "rule play $/quiz.yaml, quiz.yaml, LESSON",
    "rule play pn $/talk.rtf, talk.rtf, DOCUMENT",
    "export $/talk.rtf --as html, talk.rtf, DOCUMENT",
    "--lesson $/talk.txt, talk.txt, STORY",
    "--preset $/talk.txt, talk.txt, STORY",
    "--rule-file $/talk.txt, talk.txt, STORY",
    "rule check $/talk.txt, talk.txt, STORY",
    "lesson check $/talk.txt, talk.txt, STORY",
    "lesson grade $/talk.txt $, talk.txt, STORY",
    "lesson record $/talk.txt $/new.yaml, talk.txt, STORY"
  })
  void aFileOfAnotherKindIsNamedWithItsCommand(String line, String name, FileKind kind) {
    assertThat(run(line)).isNotZero();
    assertThat(err.toString()).contains(kind.advice(folder.resolve(name)));
  }

  @ParameterizedTest
  @CsvSource({"$/a/b/, a/b/talk.csv", "$, talk.csv", "$/., talk.csv"})
  void aFolderReceivesTheExportUnderItsDefaultName(String target, String written) {
    assertThat(run("export $/talk.txt --as csv --out " + target)).isZero();
    assertThat(folder.resolve(written)).content().contains("41");
  }

  @ParameterizedTest
  @CsvSource({
    "export $/quiz.yaml --as csv, 1",
    "lesson run $/talk.txt, 1",
    "$/quiz.yaml, 1",
    "--preset $/talk.txt, 1",
    "simulate --schedules 1 --save $, 1",
    "rule check $/talk.txt, 2",
    "rule play $/talk.txt --save $, 2"
  })
  void refusalsHaveTheirReleasedExitCodes(String line, int code) {
    assertThat(run(line)).as(err::toString).isEqualTo(code);
  }

  @Test
  void aRefusedExportCreatesNoFolder() {
    assertThat(run("export $/talk.rtf --as csv --out $/new/")).isEqualTo(1);
    assertThat(folder.resolve("new")).doesNotExist();
  }

  @Test
  void aNameWithoutAnExtensionIsKeptWithAWarning() {
    var file = folder.resolve("new");

    assertThat(run("export $/talk.txt --as csv --out $/new")).isZero();
    assertThat(file).isRegularFile();
    assertThat(err.toString()).contains(CommandTexts.get("out.unnamed", file, ".csv"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          export $/talk.txt --as PPTX                | format.slides  |
          export $/talk.txt --as html --out $/a.pdf  | format.slides  |
          practice fifo --out $/a.pdf                | format.slides  |
          export $/talk.txt --as jpg                 | format.picture |
          export $/talk.txt --as mp4                 | format.animation |
          export $/talk.txt --as json                | format.events  |
          export $/talk.txt --as htm                 | format.page    |
          $/talk.txt --as html                       | hint.export    |
          export $/my talk.md --as html              | hint.spaces    | $/my talk.md
          present $/talk.txt                         | hint.open      | $/talk.txt
          export $/talk.txt --as html —dark          | hint.dash      | —dark
          tls                                        | hint.commands  | new
          export $/talk.txt --as png --scale big     | number.decimal | big
          export $/talk.txt --as csv --out $/talk.txt/ | out.taken    | $/talk.txt
          """)
  void aRefusalNamesTheWayThatWorks(String line, String key, String part) {
    var argument = String.valueOf(part).replace("$", folder.toString());

    assertThat(run(line)).isEqualTo(2);
    assertThat(err.toString().replace('\\', '/'))
        .contains(CommandTexts.get(key, argument).replace('\\', '/'));
  }

  @Test
  void aHiddenExtensionIsSuggested() {
    assertThat(run("export $/talk --as csv")).isNotZero();
    assertThat(err.toString()).contains(CommandTexts.get("meant", "", folder.resolve("talk.txt")));
  }

  @Test
  void aWrongValueListsTheValuesAsOneTypesThem() {
    assertThat(run("practice fifo --labels x")).isEqualTo(2);
    assertThat(err.toString())
        .contains(CommandTexts.get("choice.unknown", "x", "lamport, vector, version, state"));
  }

  @Test
  void everyWrongLineOfAStoryIsPrintedWithTheFile() throws IOException {
    var file = Files.writeString(folder.resolve("wrong.md"), "sya: Hello\nn1+1\nask:\n");
    var wrong = catchThrowableOfType(StoryException.class, () -> StoryFile.read(file));

    assertThat(run("export $/wrong.md --as html")).isEqualTo(2);
    assertThat(err.toString().lines())
        .hasSize(2)
        .containsExactlyElementsOf(
            wrong.each().stream()
                .map(it -> "hearsay export: " + file + ": " + it.getMessage())
                .map(CommandTexts::withAsciiQuotes)
                .toList());
  }
}
