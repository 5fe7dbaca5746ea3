package hearsay.cli.window;

import static hearsay.base.text.Wording.SPACETIME;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The figures that `hearsay export` makes for an exercise sheet.
class FigureExportTest {
  private static final Path LAMPORT = Path.of("assets/exercises/lamport.story");

  @TempDir private Path directory;

  private final StringWriter printed = new StringWriter();

  private int run(Path file, String format, String options) {
    var words = ("export FILE --out OUT --as " + format + " " + options).strip().split(" ");
    words[1] = file.toString();
    words[3] = directory.resolve("figure." + format).toString();
    var output = new PrintWriter(printed, true);
    return RootCommand.execute(output, output, words);
  }

  private String svg(Path file, String options) throws IOException {
    assertThat(run(file, "svg", options)).isZero();
    return Files.readString(directory.resolve("figure.svg"));
  }

  /// Returns the width and height of an exported PNG.
  private List<Integer> size(String options) throws IOException {
    assertThat(run(LAMPORT, "png", "--labels lamport --plain " + options)).isZero();
    var header = ByteBuffer.wrap(Files.readAllBytes(directory.resolve("figure.png")));
    return List.of(header.getInt(16), header.getInt(20));
  }

  private static List<String> all(String pattern, String svg) {
    return Pattern.compile(pattern).matcher(svg).results().map(it -> it.group(1)).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "lamport, lamport, 'P|Q|R|a|b|c|d|e|f|m1|m2', 5",
    "siblings, version, 'A|B|C|+milk|+eggs|+bread|m1|m2|m3', '(1, 1, 1)'",
    "causal, version, 'P|Q|R|+1|m1|m2', '(1, 1, 0)'"
  })
  @Tag("long")
  void aQuestionHasOnlyTheStorysOwnWords(String name, String labels, String words, String answer)
      throws IOException {
    var story = Path.of("assets/exercises", name + ".story");
    var question = svg(story, "--labels " + labels + " --blank");

    assertThat(all(">([^<]+)</text>", question)).hasSameElementsAs(List.of(words.split("\\|")));
    assertThat(all("<title>([^<]*)<", question)).containsOnly(SPACETIME.text("picture"));
    assertThat(all(">([^<]+)</text>", svg(story, "--plain --labels " + labels))).contains(answer);
  }

  @Test
  @Tag("long")
  void aFigureThatWillNotPrintWellSaysSo() throws IOException {
    var wide = Files.writeString(directory.resolve("wide.story"), "n5+1 " + "n1>n2 ".repeat(19));
    var tooWide = SPACETIME.text("picture.wide", "#").split("#", -1)[0];
    var tooSmall = SPACETIME.text("picture.small");

    svg(LAMPORT, "--labels vector --blank");
    assertThat(printed.toString()).doesNotContain(tooWide, tooSmall);
    svg(wide, "--labels vector --blank");
    assertThat(printed.toString()).contains(tooWide).doesNotContain(tooSmall);
    svg(wide, "--labels vector --blank --width 400");
    assertThat(printed.toString()).contains(tooSmall);
  }

  @Test
  @Tag("long")
  void aFigureIsCroppedUnlessItHasASizeAndScaleMultipliesItsPixels() throws IOException {
    var natural = size("");

    assertThat(natural.get(1)).isLessThan(500);
    assertThat(size("--scale 2")).containsExactly(2 * natural.get(0), 2 * natural.get(1));
    assertThat(size("--width 900 --height 700")).containsExactly(900, 700);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--scale 0", "--scale NaN", "--scale 9", "--width 0", "--blank --view graph"})
  void anImpossibleFigureIsBadUsage(String options) {
    assertThat(run(LAMPORT, "png", options)).isEqualTo(2);
  }

  @Test
  void textThatLatexWouldMisreadHasAnOutlineAndAPlainTraceHasNoTimes() throws IOException {
    var trace =
        Files.writeString(
            directory.resolve("run.log"),
            """
            {"node":"a_1","event":"send","to":"B#2","id":"1","text":"50% & more"}
            {"node":"B#2","event":"receive","from":"a_1","id":"1","text":"−1"}
            """);
    var svg = svg(trace, "--plain --view diagram");

    assertThat(all("<switch><text [^>]*>([^<]+)</text>\n<path d=\"M", svg))
        .containsExactlyInAnyOrder("a_1", "B#2", "50% &amp; more");
    assertThat(all("\n<text [^>]*>([^<]+)</text>", svg)).containsExactly("-1");
  }

  @Test
  @Tag("long")
  void aPlainGraphHasNoLegend() throws IOException {
    var story = Files.writeString(directory.resolve("run.story"), "nodes 3; manual off; n1+1");
    var plain = all(">([^<]+)</text>", svg(story, "--plain"));
    var legend = all(">([^<]+)</text>", svg(story, "")).getLast();

    assertThat(plain).isNotEmpty().doesNotContain(legend);
  }
}
