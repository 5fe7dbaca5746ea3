package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.file.Problem.Place;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// YAML that means something other than it seems to. In samples, ¶ ends a line and ^ marks the
/// place of the expected problem.
class MisreadYamlTest {
  private static List<Problem> problems(String sample) {
    var context = new ParseContext("x");
    YamlParser.parse(sample.replace("^", "").replace('¶', '\n'), context);
    return context.problems();
  }

  private static Place marked(String sample) {
    var lines = sample.substring(0, sample.indexOf('^')).split("¶", -1);
    return new Place(lines.length, lines[lines.length - 1].length() + 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "terms:¶- definition: The ^# of updates",
        "exam:¶  answer: The ^# of nodes",
        "reference: Chapter ^#five",
        "hints:¶- {en: a}¶- The ^# of nodes",
        "title: 😀¶say: Watch node¶  ^#1 closely.",
        "hints: [Click plus^, then wait.]",
        "vary: {loss: [1^,5, 3]}",
        "vary: {many: [1^,000]}",
        "hints:¶- ^First.¶  - Second.",
        "misconception: ^~",
        "teacher: ^null"
      })
  void doubtfulTextGetsAWarning(String sample) {
    assertThat(problems(sample))
        .noneMatch(Problem::isFatal)
        .map(Problem::place)
        .containsExactly(marked(sample));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "say: ^!Important Do not click.",
        "right: ^! converged",
        "do: ^!once [wait]",
        "say: ^&more text",
        "say: a¶^---¶say: b"
      })
  void syntaxThatSwallowsContentIsRefused(String sample) {
    assertThat(problems(sample))
        .allMatch(Problem::isFatal)
        .map(Problem::place)
        .containsExactly(marked(sample));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ask:¶  answer: total # why",
        "say: Done¶#unlock: x",
        "hints: [Click., Wait!]",
        "hints: [\"Click, then wait\", Look]",
        "vary: {a: [1,2,10], up: [0, 5]}",
        "do: [crash n1, wait]",
        "say: 'null'",
        "title: !!str 010",
        "\ufeff---¶say: Hello! 😀"
      })
  void clearYamlHasNoProblems(String sample) {
    assertThat(problems(sample)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"010", "1.10", "no", "0x1F", "1e3", "12:30", "2026-05-04", "Null"})
  void textKeepsItsSpelling(String title) {
    var result = LessonFile.read(GoodLesson.TEXT.replace("Gut", title), "good.yaml", 0);

    assertThat(result.problems()).isEmpty();
    assertThat(result.lesson().orElseThrow().title().in("de")).isEqualTo(title);
  }

  @Test
  void manyWarningsDoNotHideAnError() {
    var steps = "steps:\n" + "  - say: Node #1\n".repeat(200) + "  - sai: x\n";
    var result = LessonFile.read(GoodLesson.TEXT.replace("steps:\n", steps), "good.yaml", 0);

    assertThat(result.lesson()).isEmpty();
    assertThat(result.problems()).anyMatch(Problem::isFatal);
  }
}
