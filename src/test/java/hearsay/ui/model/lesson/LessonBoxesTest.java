package hearsay.ui.model.lesson;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.LessonDriver;
import hearsay.ui.model.SmallLesson;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class LessonBoxesTest {
  private static final String STEPS =
      """
      - {say: A, labels: lamport, do: [manual on, n1+1 n1+1]}
      - say: B
        labels: boxes
        do: [%s]
        ask: {form: number, answer: lamport(n1), reveal: {say: C}}
      """;

  @Test
  void labelsThatWereShownAreFilledIn() throws IOException {
    assertThat(boxesAfter("n1+1")).containsExactly("1", "2", "");
  }

  @Test
  void boxesAreEmptyAfterStartingOver() throws IOException {
    assertThat(boxesAfter("start over, n1+1 n1+1 n1+1")).containsExactly("", "", "");
  }

  private static List<String> boxesAfter(String commands) throws IOException {
    var text = SmallLesson.of("nodes: 2", STEPS.formatted(commands)) + "show: space-time\n";
    try (var user =
        new LessonDriver(LessonFile.read(text, "small.yaml", 1).lesson().orElseThrow())) {
      user.until(Phase.READY);
      user.skipTo(1);
      return requireNonNull(user.lessons.boxes().openProperty().get()).texts();
    }
  }
}
