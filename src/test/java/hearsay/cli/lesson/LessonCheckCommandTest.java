package hearsay.cli.lesson;

import static hearsay.base.text.Wording.CLI;
import static hearsay.base.text.Wording.FILE;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What authors of lessons do: begin with a file that is right, and see what they broke.
class LessonCheckCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path directory;

  private int run(String... args) {
    return RootCommand.execute(new PrintWriter(out, true), new PrintWriter(err, true), args);
  }

  private String file(String name) {
    return directory.resolve(name).toString();
  }

  @Test
  @Tag("long")
  void newLessonIsRightAndComesOutAsItSays() {
    assertThat(run("lesson", "new", file("two-clicks.yaml"))).isZero();

    var exitCode = run("lesson", "check", "--run", file("two-clicks.yaml"));

    assertThat(err.toString()).isEmpty();
    assertThat(exitCode).isZero();
    assertThat(out.toString())
        .containsPattern(CLI.pattern("lesson.valid", file("two-clicks.yaml")));
  }

  @Test
  void eachProblemIsNamedWithItsPlaceAndTheCommandFails() throws IOException {
    run("lesson", "new", file("good.yaml"));
    var broken = Files.readString(directory.resolve("good.yaml")).replace("hints:", "hnits:");
    Files.writeString(directory.resolve("good.yaml"), broken);

    var exitCode = run("lesson", "check", file("good.yaml"), file("missing.yaml"));

    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString().lines())
        .containsExactly(
            file("good.yaml") + ":31:7: unknown key 'hnits': did you mean 'hints'?",
            file("missing.yaml") + ":1:1: cannot read the file: " + FILE.text("missing"));
  }

  @Test
  void newLessonNeverReplacesAFileAndHasANameThatIsOne() throws IOException {
    Files.writeString(directory.resolve("mine.yaml"), "mine");

    assertThat(run("lesson", "new", file("mine.yaml"))).isEqualTo(1);
    assertThat(run("lesson", "new", file("My lesson"))).isEqualTo(2);

    assertThat(err.toString())
        .contains("mine.yaml already exists: choose a different name")
        .contains("'My lesson' is not a valid lesson file name");
    assertThat(Files.readString(directory.resolve("mine.yaml"))).isEqualTo("mine");
  }
}
