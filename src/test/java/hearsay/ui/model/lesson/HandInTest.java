package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.grade.SavedAnswers.Result;
import hearsay.teach.lesson.grade.SavedAnswers.Work;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.LessonDriver;
import java.io.IOException;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;

class HandInTest {
  @Test
  void answersHoldWhatTheStudentDidAndSaw() throws IOException {
    try (var driver = new LessonDriver("late-joiner")) {
      var lessons = driver.lessons;
      lessons.handIn().studentProperty().set(" Anna Lee ");
      driver.until(() -> {
        switch (driver.progress().phase()) {
          case ASKING -> {
            lessons.answer().draftProperty().set(new Value.Count(BigInteger.valueOf(-99)));
            lessons.commit();
          }
          case TURN -> {
            if (!driver.progress().visits().getLast().isSkipped()) {
              lessons.skip();
            }
          }
          default -> lessons.next();
        }
        return driver.progress().phase() == Phase.FINISHED;
      });

      var saved = lessons.handIn().answers(driver.view());

      assertThat(saved.student()).isEqualTo("Anna Lee");
      assertThat(saved.pages().values())
          .filteredOn(work -> work.result() != Result.READ)
          .containsExactlyInAnyOrder(
              new Work("-99", "", "4", Result.WRONG, false, false),
              new Work("", "", "", Result.NOT_DONE, true, true));
    }
  }
}
