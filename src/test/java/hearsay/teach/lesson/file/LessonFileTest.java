package hearsay.teach.lesson.file;

import static hearsay.base.text.Wording.FILE;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Approvals;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.teach.lesson.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LessonFileTest {
  private static final Path LESSON = Path.of("assets", "lessons", "partition-and-heal.yaml");

  private static String onlyProblem(String text) {
    var result = LessonFile.read(text, "x.yaml", 0);

    assertThat(result.lesson()).isEmpty();
    assertThat(result.problems()).hasSize(1);
    return result.problems().getFirst().toString();
  }

  @Test
  void eachSeedFillsInAnotherVariant() {
    var text =
        """
        format: 1
        id: varied
        title: Varied
        minutes: 1
        idea: One.
        vary: {left: [1, 2, 3], right: [4, 5, 6]}
        steps: [{say: "n1 adds {left} now.", do: ["add {left} at n1", "add {right} at n5"]}]
        """;
    var amounts = new HashSet<Command>();
    for (int seed = -3; seed < 6; seed++) {
      var lesson = LessonFile.read(text, "varied.yaml", seed).lesson().orElseThrow();
      var page = lesson.pages().getFirst();
      var left = (Step.Operate) page.entryCommands().getFirst();

      assertThat(page.text().in("en"))
          .contains("n1 adds " + left.operation().tally().increments() + " ");
      amounts.addAll(page.entryCommands());
    }

    assertThat(amounts).as("three at n1, three at n5").hasSize(6);
  }

  @Test
  void whatIsNotSaidIsUsual() {
    var lesson =
        LessonFile.read(
                """
                format: 1
                id: small
                title: Small
                minutes: 2
                idea: One.
                steps: [{say: Read this.}]
                """,
                "small.yaml",
                0)
            .lesson()
            .orElseThrow();

    assertThat(lesson.setup().nodes()).isEqualTo(5);
    assertThat(lesson.pages().getFirst().task()).isEqualTo(new Page.Task.Read());
    assertThat(lesson.title().in("de")).isEqualTo("Small");
  }

  private static final String[] INVALID_FILES = {
    "a: [1, 2", "a: b: c", "a: &x [*x]", "format: 7", "# nothing",
  };

  @Test
  void whatIsNoLessonAtAllIsSaidInOneLine() {
    var report = new StringBuilder();
    for (var row : INVALID_FILES) {
      report.append(row).append("\n  ").append(onlyProblem(row)).append("\n");
    }
    Approvals.verify("lesson-invalid-files", report.toString());
  }

  @Test
  void textsMadeToBreakReadersAreRefused() {
    assertThat(onlyProblem("a: " + "[".repeat(50_000))).contains("nested too deeply");
    assertThat(onlyProblem("a: " + "{a: ".repeat(20_000))).contains("nested too deeply");
    assertThat(onlyProblem("a".repeat(300_000))).contains("longer than 200000 characters");
    assertThat(onlyProblem("a: \u0007")).contains("invalid YAML");
  }

  @Test
  @Tag("long")
  void whateverIsDoneToALessonItsReaderAnswers() throws IOException {
    long seed = System.nanoTime();
    var random = new Random(seed);
    var lesson = Files.readString(LESSON);
    var signs = "{}[]:,\"'\n\t-#&*!|>%@` \u0000ü1";
    for (int i = 0; i < 400; i++) {
      var text = new StringBuilder(lesson);
      for (int slips = random.nextInt(4); slips >= 0; slips--) {
        int at = random.nextInt(text.length());
        text.replace(at, at + random.nextInt(3), "" + signs.charAt(random.nextInt(signs.length())));
      }

      var result = LessonFile.read(text.toString(), "x.yaml", i);

      assertThat(result.lesson().isPresent())
          .as("seed %d, case %d: %s", seed, i, result.problems())
          .isEqualTo(result.problems().stream().noneMatch(Problem::isFatal));
    }
  }

  @Test
  void aFileThatCantBeReadIsAProblemLikeAnyOther(@TempDir Path directory) throws IOException {
    var binary = Files.write(directory.resolve("x.yaml"), new byte[] {(byte) 0xff, 0});

    assertThat(LessonFile.read(binary, 0).problems().toString()).contains("UTF-8");
    assertThat(LessonFile.read(directory, 0).problems().toString()).contains("cannot read");
    assertThat(LessonFile.read(directory.resolve("y.yaml"), 0).problems().toString())
        .contains(FILE.text("missing"));
  }
}
