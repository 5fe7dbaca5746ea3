package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cli.RootCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LessonNotesTest {
  @TempDir private Path directory;

  private Path saved(String text) throws IOException {
    return Files.writeString(directory.resolve("good.yaml"), text);
  }

  @Test
  void numberQuestionAfterUnlockedUpdatesGetsANote() throws IOException {
    var file = saved(GoodLesson.TEXT);
    var findings = LessonCheck.findings(file, false);

    assertThat(findings.problems()).isEmpty();
    assertThat(findings.notes())
        .containsExactly(
            Texts.of(LessonCheck.class, "notes").get("after_updates", file.toString(), "34"));
  }

  @Test
  void numberQuestionWithoutUnlockedUpdatesGetsNone() throws IOException {
    var text = GoodLesson.TEXT.replace("plus-minus", "cut").replace("add 1 at n1", "cut n1-n2");
    var file = saved(text);

    assertThat(LessonFile.read(file, 0).lesson()).isPresent();
    assertThat(LessonCheck.findings(file, false).notes()).isEmpty();
  }

  @Test
  void runningALessonWarnsAboutTruncatedText() throws IOException {
    var file = saved(GoodLesson.TEXT + "reference: Chapter #5\n");
    var err = new StringWriter();

    RootCommand.execute(
        new PrintWriter(new StringWriter()),
        new PrintWriter(err),
        "lesson",
        "run",
        file.toString());

    assertThat(err.toString()).containsOnlyOnce(file + ":39:20: ");
  }
}
