package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Item;
import hearsay.teach.lesson.ReleasedLessons;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.grade.Grade;
import hearsay.teach.lesson.grade.Homework;
import hearsay.teach.lesson.grade.SavedAnswers;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.LessonDriver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CartLessonTest {
  @Test
  void cartIsAnsweredWithDigitsSavedAndGraded(@TempDir Path folder) throws IOException {
    var file = folder.resolve("answers.txt");
    try (var user = new LessonDriver(ReleasedLessons.of("or-set"))) {
      user.skipTo(2);
      var answer = user.lessons.answer();
      answer.press(4);
      assertThat(answer.draftProperty().get()).isEqualTo(new Value.Cart(Set.of()));
      answer.press(1);
      answer.press(2);
      answer.press(1);
      assertThat(answer.draftProperty().get()).isEqualTo(new Value.Cart(Set.of(Item.EGGS)));
      user.lessons.commit();
      user.until(Phase.REVEALED);
      user.skipTo(user.view().lesson().pages().size());
      SavedAnswers.of("Anna", user.view().lesson(), 1, user.progress().visits()).save(file, "");
    }

    try (var homework = new Homework(_ -> ReleasedLessons.of("or-set"))) {
      assertThat(homework.mark(file).getFirst().criteria())
          .map(Grade.Criterion::isMet)
          .containsExactly(true, false);
    }
  }
}
