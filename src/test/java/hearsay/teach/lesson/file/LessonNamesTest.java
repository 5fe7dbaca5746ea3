package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.grade.LessonHash;
import hearsay.teach.lesson.play.LessonRun;
import hearsay.teach.lesson.vote.VoteOptions;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LessonNamesTest {
  private static final String TEXT =
      """
      format: 1
      id: named
      title: Named
      minutes: 1
      idea: Nodes have names.
      needs: {%s, hop: 1 ms}
      steps:
        - say: Who shows the most?
          do: [start over, isolate n2, add 1 at n2]
          ask: {form: node, vote: yes, answer: highest(value(every)), reveal: {say: Ben does.}}
      claims:
        - {id: healed, says: Nobody is cut off., holds: "not cut(n1, n2)"}
      """;

  @ParameterizedTest
  @ValueSource(strings = {"[Ana, Ben, Cem]", "Ana Ben Cem"})
  void startsOneNodeForEachName(String names) {
    var setup = lesson("names: " + names).setup();
    assertThat(setup.names()).containsExactly("Ana", "Ben", "Cem");
    assertThat(setup.nodes()).isEqualTo(3);
  }

  @Test
  void keepsAGivenNumberOfNodes() {
    assertThat(lesson("names: [Ana, Ben], nodes: 4").setup().nodes()).isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[Ana, ana]",
        "[Ana, n1]",
        "[Ana, milk]",
        "[Ana, 2nd]",
        "[Ana, New York]",
        "[]",
        "a b c d e f g h i j k l m"
      })
  void refusesBadNamesAtTheirLine(String names) {
    assertThat(read("names: " + names).problems())
        .anyMatch(problem -> problem.isFatal() && problem.place().line() == 6);
  }

  @Test
  void warnsOfANameThatIsReadAsTwo() {
    assertThat(read("names: 'New York, Oslo'").problems())
        .anyMatch(problem -> !problem.isFatal() && problem.place().line() == 6);
    assertThat(read("names: 'Ana, Ben'").problems()).noneMatch(it -> it.place().line() == 6);
  }

  @Test
  void namesDoNotChangeTheHash() {
    assertThat(LessonHash.of(lesson("names: [Ana, Ben]")))
        .isEqualTo(LessonHash.of(lesson("nodes: 2")));
  }

  @Test
  void explainsAnUnmetConditionWithTheNames() throws IOException {
    var report = LessonRun.play(lesson("names: [Ana, Ben]"), 1);
    assertThat(report.claims().getFirst().missing()).contains("Ana", "Ben").doesNotContain("n1");
  }

  @Test
  void offersTheNamesForAVoteAfterStartingOver() throws IOException {
    var lesson = lesson("names: [Ana, Ben]");
    var end = LessonRun.record(lesson, 1, _ -> {}).latest();
    var question = (Question) lesson.pages().getFirst().task();
    assertThat(VoteOptions.of(question, end).texts("en")).containsExactly("Ana", "Ben");
  }

  private static Lesson lesson(String needs) {
    return read(needs).lesson().orElseThrow();
  }

  private static LessonFile.Result read(String needs) {
    return LessonFile.read(TEXT.formatted(needs), "named.yaml", 1);
  }
}
