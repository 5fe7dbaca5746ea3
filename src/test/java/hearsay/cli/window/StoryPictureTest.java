package hearsay.cli.window;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cli.RootCommand;
import hearsay.cli.support.CommandTexts;
import hearsay.ui.export.picture.GifFrames;
import hearsay.ui.export.picture.PictureExport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class StoryPictureTest {
  private static final Pattern TEXT = Pattern.compile("<text[^>]*>([^<]*)");

  @TempDir private Path folder;
  private final StringWriter err = new StringWriter();

  private Path export(String story, String format, String... options) throws IOException {
    var file = Files.writeString(folder.resolve("talk.story"), story);
    var args = new ArrayList<>(List.of("export", file.toString(), "--as", format));
    args.addAll(List.of(options));
    var exitCode =
        RootCommand.execute(
            new PrintWriter(new StringWriter()),
            new PrintWriter(err, true),
            args.toArray(String[]::new));
    assertThat(exitCode).as("%s", err).isZero();
    return folder.resolve("talk." + format);
  }

  /// Returns all text of a picture, without the spaces at which it may wrap.
  private static String text(Path svg) throws IOException {
    return TEXT.matcher(Files.readString(svg))
        .results()
        .map(it -> it.group(1).replace(" ", ""))
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource({
    "split n1 | n2; n1+1; heal all, graph",
    "split n1 | n2; n1+1; heal all, diagram",
    "manual off; split n1 | n2; n1+1; heal all, graph",
    "nodes 4; gossip push; n1+1; round; round, graph"
  })
  void animationRestsBeforeAndAfterEachOfThreeSteps(String story, String view) throws IOException {
    var gif = export(story, "gif", "--view=" + view, "--width=400", "--height=300");

    assertThat(GifFrames.delays(gif))
        .filteredOn(centis -> centis >= 100)
        .hasSizeGreaterThanOrEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"graph", "diagram"})
  void animationGivesTimeToReadTheWordsAndReportsOnlyABoard(String view) throws IOException {
    var story = "nodes 2\nboard: Plan\nn1+1\nsay: " + "Read this. ".repeat(8);

    var gif = export(story, "gif", "--view=" + view, "--width=400", "--height=300");

    assertThat(GifFrames.delays(gif)).filteredOn(centis -> centis >= 500).hasSize(1);
    assertThat(err.toString().strip()).endsWith(Texts.of(PictureExport.class).get("boardless"));
  }

  @Test
  void animationOfARangeLeavesOutTheOtherSteps() throws IOException {
    var story = "nodes 2" + "; n1+1".repeat(6);
    var middle = "#" + (Files.readAllLines(export(story, "jsonl")).size() - 10);

    for (var option : List.of("--from=", "--to=")) {
      var gif = export(story, "gif", option + middle, "--width=400", "--height=300");

      assertThat(GifFrames.delays(gif)).filteredOn(centis -> centis >= 100).hasSizeBetween(2, 6);
    }
  }

  @ParameterizedTest
  @CsvSource({"graph, 100", "graph, 340", "diagram, 100", "diagram, 340"})
  void captionsWrap(String view, int width) throws IOException {
    var title = "Two continents count their likes separately until the cable is repaired";
    var story = "scene: " + title + "\nsplit America: n1 | Antarctica: n2\nn1+1\nheal all";

    var svg = export(story, "svg", "--view=" + view, "--width=" + width, "--height=300");

    assertThat(text(svg)).contains(title.replace(" ", "")).doesNotContain("…", "...");
  }

  @Test
  void fullCardShowsTheLongestName() throws IOException {
    var svg = export("names WWWWWWWWWWWW Wolfgangsees C D E; n3+1", "svg", "--plain");

    assertThat(text(svg)).contains("WWWWWWWWWWWW", "Wolfgangsees").doesNotContain("…");
    assertThat(err.toString()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "graph, 1280, pn, 1",
    "graph, 700, pn, 1",
    "inside, 1280, pn, 1",
    "graph, 900, or-set, milk"
  })
  void aNameIsWholeOrHasItsOneShortForm(String view, int width, String rule, String amount)
      throws IOException {
    var story =
        "rule %s; names New_York São_Paulo Frankfurt Freiburg Lisbon; n1+%2$s n2+%2$s n3+%2$s"
            + " n1>n2";

    var svg = export(story.formatted(rule, amount), "svg", "--view=" + view, "--width=" + width);

    assertThat(text(svg))
        .contains("NY", "SP", "Fra")
        .doesNotContain("_")
        .doesNotContainPattern("\\p{L}…");
  }

  @Test
  void shortenedNameIsReported() throws IOException {
    export("names Wolfgangsees B C D E; n3+1", "svg", "--width=300", "--height=300");

    assertThat(err.toString()).contains(Texts.of(PictureExport.class).get("names.shortened"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"say: Look\nn1+1", "caption: Look\nn1+1", "board: Look\nn1+1", "ask: Why?\nn1+1"})
  void omittedWordsAreReportedOnce(String story) throws IOException {
    export(story + "\n" + story, "csv");

    assertThat(err.toString().lines())
        .singleElement()
        .asString()
        .endsWith(CommandTexts.get("export.words", "csv"));
  }

  @Test
  void notesAreOmittedSilently() throws IOException {
    export("n1+1\nnote: Only for me", "csv");

    assertThat(err.toString()).isEmpty();
  }
}
