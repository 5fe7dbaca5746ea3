package hearsay.cli.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import hearsay.teach.lesson.ReleasedLessons;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class LessonRunCommandTest {
  @Test
  void printsTheLetterOfTheCorrectOption() {
    var output = new StringWriter();
    var writer = new PrintWriter(output, true);

    assertThat(
            RootCommand.execute(
                writer, writer, "lesson", "run", ReleasedLessons.file("one-click").toString()))
        .isZero();
    assertThat(output.toString()).contains(": B (");
  }
}
