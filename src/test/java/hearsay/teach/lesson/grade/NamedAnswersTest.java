package hearsay.teach.lesson.grade;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.play.LessonRun;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class NamedAnswersTest {
  private static final String TEXT =
      """
      format: 1
      id: named
      title: Named
      minutes: 1
      idea: Nodes have names.
      needs: {names: [Ana, Ben], hop: 1 ms}
      steps:
        - say: Who shows the most?
          do: [isolate n2, add 1 at n2]
          ask: {form: node, answer: highest(value(every)), reveal: {say: Ben does.}}
        - say: Who shows the least?
          ask:
            form: choice
            options:
              - {text: Ana, right: value(n1) < value(n2), because: She is cut off.}
              - {text: Ben, right: value(n2) < value(n1), because: He has added 1.}
            reveal: {say: Ana does.}
      """;

  @Test
  void typedAnswersMayUseTheNames() throws IOException {
    var lesson = LessonFile.read(TEXT, "named.yaml", 1).lesson().orElseThrow();
    var model = LessonRun.play(lesson, 1);

    assertThat(new AnswersFile("1: Ben\n2: Ana").mark(lesson, model))
        .hasSize(2)
        .allMatch(Grade.Criterion::isMet);
    assertThat(new AnswersFile("1: Ana\n2: Ben").mark(lesson, model))
        .hasSize(2)
        .allMatch(mark -> mark.status() == Grade.Status.WRONG);
  }
}
