package hearsay.teach.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.story.syntax.SyntaxException;
import hearsay.teach.lesson.file.LessonFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuorumCommandTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "read at n2",
        "consistency eventual",
        "consistency majority",
        "consistency write 2 read all",
        "consistency write majority read linearizable"
      })
  void printsWhatItParsed(String text) {
    assertThat(LessonCommands.parse(text)).hasToString(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "strong",
        "write 2",
        "write 0 read 1",
        "write 1 read 1.5",
        "write linearizable read 1"
      })
  void rejectsInvalidLevels(String levels) {
    assertThatThrownBy(() -> LessonCommands.parse("consistency " + levels))
        .isInstanceOf(SyntaxException.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          consistency write 3 read 3                      | true
          consistency write 4 read 1                      | false
          join, consistency write 4 read 1                | true
          leave n3, consistency write 1 read 3            | false
          start over with versioned, consistency majority | false
          start over with versioned, consistency eventual | true
          read at n4                                      | false
          """)
  void checksCommandsAgainstTheCluster(String commands, boolean isValid) {
    var yaml =
        """
        format: 1
        id: x
        title: Quorums
        minutes: 1
        idea: Quorums overlap.
        needs: {nodes: 3}
        steps:
          - {say: Watch., do: [%s]}
        """
            .formatted(commands);

    assertThat(LessonFile.read(yaml, "x.yaml", 1).lesson().isPresent()).isEqualTo(isValid);
  }
}
