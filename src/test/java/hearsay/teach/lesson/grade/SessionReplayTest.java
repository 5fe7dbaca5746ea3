package hearsay.teach.lesson.grade;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.teach.lesson.file.LessonFile;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SessionReplayTest {
  private static final String LESSON =
      """
      format: 1
      id: homework
      title: {en: Homework}
      minutes: 1
      idea: {en: Links fail.}
      needs: {nodes: 2}
      steps:
        - say: {en: Cut the link.}
          turn: {goal: total = 1 and groups = 2, solution: cut n1-n2}
      """;

  private final Story story = Story.of(Rule.PN, "n1", "n2");

  private List<Boolean> marks(String yaml) {
    var journal = new Journal(() -> 0);
    story.entries().forEach(entry -> journal.append(entry.event()));
    var lesson = LessonFile.read(yaml, "homework.yaml", 1).lesson().orElseThrow();
    return RecordingGrader.mark(lesson, journal).stream().map(Grade.Criterion::isMet).toList();
  }

  @Test
  void goalsCountInALessonWithoutClaims() {
    story.click("n1", 1);
    assertThat(marks(LESSON)).containsExactly(false);

    story.cut("n1", "n2");
    assertThat(marks(LESSON)).containsExactly(true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"everything", "n1-n2"})
  void claimCountsOnlyAfterTheLessonHasHealed(String links) {
    var yaml =
        LESSON
            + """
              - say: {en: The link is back.}
                do: [heal %s]
            claims:
              - {id: agree, says: {en: Both agree.}, holds: value(every) = total}
            """
                .formatted(links);
    story.click("n1", 1).tell("n1", "n2").cut("n1", "n2");
    assertThat(marks(yaml)).containsExactly(true, false);

    story.heal("n1", "n2").heal("n2", "n1").cut("n1", "n2");
    assertThat(marks(yaml)).containsExactly(true, true);
  }
}
