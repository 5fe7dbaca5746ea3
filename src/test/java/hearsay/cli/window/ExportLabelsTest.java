package hearsay.cli.window;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ExportLabelsTest {
  @TempDir private Path directory;

  private static int run(String... arguments) {
    var out = new PrintWriter(Writer.nullWriter());
    return RootCommand.execute(out, out, arguments);
  }

  @Test
  void thePictureOfAStoryHasNoBookmarksOverItsSteps() throws IOException {
    var story = Files.writeString(directory.resolve("demo.story"), "manual off; n1+1; n2+1");

    assertThat(run("export", story.toString(), "--as", "svg", "--labels", "vector")).isZero();

    assertThat(directory.resolve("demo.svg")).content().contains(">(1, 0)<").doesNotContain("n1+1");
  }

  @Test
  void aStoryBecomesAnExamFigureAndItsSolution() {
    var file = directory.resolve("exam.hearsay").toString();
    var figure = directory.resolve("exam.svg");
    assertThat(run("rule", "play", "pn", "n1+1>m1 m1>n2", "--save", file)).isZero();

    assertThat(run("export", file, "--as", "svg", "--labels", "vector", "--plain")).isZero();
    assertThat(figure).content().contains(">(1, 0)<", ">(1, 1)<", ">m1<");
    assertThat(run("export", file, "--as", "svg", "--labels", "boxes", "--plain")).isZero();
    assertThat(figure).content().contains(">m1<").doesNotContain("(1, 1)");
    assertThat(run("export", file, "--as", "csv", "--labels", "vector")).isEqualTo(2);
    assertThat(run("export", file, "--as", "svg", "--view", "graph", "--labels", "state"))
        .isEqualTo(2);
  }
}
